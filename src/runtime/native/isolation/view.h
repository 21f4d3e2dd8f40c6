/* Decides without a message to quorate whether a path may differ in the private view. See watched-names.ts. */
#define NAME_SLOTS (1 << 20)
#define WATCHED_LAST 1
#define WATCHED_ANYWHERE 2
#define LINKS_MAX 8

static const char *view_folder;
static char view_root[PATH_MAX];
static const volatile unsigned char *watched_names;

static int open_view(const char *folder) {
  char path[PATH_MAX];
  view_folder = folder;
  snprintf(view_root, sizeof view_root, "%s/root", folder);
  snprintf(path, sizeof path, "%s/names", folder);
  watched_names = mmap(NULL, NAME_SLOTS, PROT_READ, MAP_SHARED, open(path, O_RDONLY | O_CLOEXEC), 0);
  return watched_names != MAP_FAILED;
}

static int is_below(const char *path, const char *folder) { return strncmp(path, folder, strlen(folder)) == 0 && path[strlen(folder)] == '/'; }

/* The path under which the process knows a private file. */
static const char *visible_path(const char *path) { return is_below(path, view_root) ? path + strlen(view_root) : path; }

static int read_link(const char *path, char *target) {
  ssize_t length = readlink(path, target, PATH_MAX - 1);
  target[MAX(length, 0)] = 0;
  return length > 0;
}

static int has_watched_name(const char *path) {
  int last = 0;
  for (size_t length; *path; path += length + (path[length] == '/')) {
    length = strcspn(path, "/");
    if (length <= 2 && strspn(path, ".") == length) {
      if (last && length == 2) return 1;
      continue;
    }
    uint32_t hash = 2166136261;
    for (size_t index = 0; index < length; index++) hash = (hash ^ (unsigned char)path[index]) * 16777619;
    last = watched_names[hash % NAME_SLOTS];
    if (last == WATCHED_ANYWHERE) return 1;
  }
  return last == WATCHED_LAST;
}

/* `path` is absolute. An unchanged symbolic link may lead to a changed file. */
static int is_watched(const char *path, int follows) {
  char current[PATH_BYTES], target[PATH_MAX];
  if (is_below(path, view_root)) return 1;
  strcpy(current, path);
  for (int links = 0; links < LINKS_MAX && !has_watched_name(current); links++) {
    for (size_t end = strlen(current); end > 1 && current[end - 1] == '/'; follows = 1) current[--end] = 0;
    if (!follows || !read_link(current, target)) return 0;
    strcpy(target[0] == '/' ? current : strrchr(current, '/') + 1, target);
  }
  return 1;
}

static int has_private_entries(const char *folder) {
  char path[PATH_MAX + PATH_BYTES];
  sprintf(path, "%s%s", view_root, visible_path(folder));
  return access(path, F_OK) == 0;
}

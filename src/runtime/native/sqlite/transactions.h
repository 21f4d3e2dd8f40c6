/*
 * A VFS shim that waits for quorate before a read lock, a write lock and a commit. Each transaction has its own socket;
 * stores/sqlite/protocol.ts describes the messages. A wait in fcntl would be simpler, but SQLite calls it under a
 * process-wide mutex, so the threads of one process could never interleave.
 */
#define MESSAGE_BYTES 8192
#define BUSY_RETRIES_MAX 100000
/* The virtual clock ends a shorter sleep within the same step. */
#define YIELD_US 3000

struct connection {
  /* The file points to this member, which is how a method finds the others. */
  struct io_methods methods;
  const struct io_methods *real;
  struct file *file;
  const struct api *api;
  void **handle;
  struct busy_handler *busy_handler;
  int socket, is_wal_file, owes_result, may_write, must_fail, has_snapshot, will_retry;
  uint32_t snapshot;
  /* Empty, or "=" and the value of PRAGMA foreign_keys. */
  char foreign_keys[8];
};
#define CONNECTION(file) ((struct connection *)(file)->methods)

/* The connection of this process that has the write lock. */
static struct connection *writer;
THREAD_LOCAL int skips_sleeps, was_held;

/* Returns a held COMMIT to the moment before its exclusive lock. It has written no page yet. */
static void admit_readers(struct connection *connection) {
  connection->real->unlock(connection->file, SHARED_LOCK);
  connection->real->lock(connection->file, RESERVED_LOCK);
}

/* Returns the first character of the answer. quorate closes the socket only when it ends the process. */
static char exchange(struct connection *connection, const char *kind, const char *text) {
  if (connection->socket < 0) {
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
    connection->socket = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    while (connect(connection->socket, (struct sockaddr *)&address, sizeof address) < 0 && errno == EINTR) continue;
  }
  char message[MESSAGE_BYTES];
  snprintf(message, sizeof message, "%s%s %s", kind, connection->foreign_keys, text);
  send(connection->socket, message, strlen(message) + 1, MSG_NOSIGNAL);
  for (size_t length = 0; length == 0 || message[length - 1];) {
    ssize_t count = recv(connection->socket, message + length, sizeof message - length, 0);
    if (count > 0) length += count;
    else if (count == 0 || errno != EINTR) _exit(1);
    while (length > 0 && message[0] == '!') {
      memmove(message, message + 1, --length);
      admit_readers(connection);
    }
  }
  return message[0];
}

static int report(struct connection *connection, int code) {
  char text[16];
  sprintf(text, "%d", code);
  if (connection->owes_result) exchange(connection, "done", text);
  connection->owes_result = 0;
  return code;
}

static int knows_statements(struct connection *connection) { return connection->api && connection->handle; }

/* Open cursors are running too, so a statement that writes takes precedence. */
static void *running_statement(struct connection *connection) {
  const struct api *api = connection->api;
  void *found = NULL;
  for (void *each = NULL; knows_statements(connection) && (each = api->next_stmt(*connection->handle, each));)
    if (api->stmt_busy(each) && (!found || !api->stmt_readonly(each))) found = each;
  return found;
}

static void hold(struct connection *connection, const char *kind) {
  void *statement = running_statement(connection);
  char *sql = statement ? connection->api->expanded_sql(statement) : NULL;
  connection->must_fail = exchange(connection, kind, sql ? sql : "") == 'f';
  connection->owes_result = was_held = 1;
  if (sql) connection->api->free(sql);
}

/* A statement that is known to write takes both locks in one step. Without a statement, SQLite only loads the schema. */
static void before_read(struct connection *connection) {
  void *statement = running_statement(connection);
  if (connection->socket >= 0 || (!statement && knows_statements(connection))) return;
  connection->may_write = statement && !connection->api->stmt_readonly(statement);
  int is_single = !statement || connection->api->get_autocommit(*connection->handle);
  hold(connection, connection->may_write ? "write" : is_single ? "read" : "begin");
}

/* Returns 0 for an injected SQLITE_BUSY. The busy handler would hide it, so its timeout is used up first. */
static int is_granted(struct connection *connection) {
  if (!connection->must_fail) return 1;
  struct busy_handler *handler = connection->busy_handler;
  skips_sleeps = 1;
  for (int count = 0; handler && count < BUSY_RETRIES_MAX && handler->should_retry(handler->argument); count++) continue;
  skips_sleeps = 0;
  return 0;
}

static int before_write(struct connection *connection) {
  if (!connection->may_write) hold(connection, "write");
  connection->may_write = 0;
  return is_granted(connection);
}

/*
 * With a rollback journal, a reader can deny COMMIT its exclusive lock, and the transaction stays open. The lock that
 * remains after an injected failure blocks new readers, as the pending lock does after a real one.
 */
static int after_exclusive_lock(struct connection *connection) {
  const struct api *api = connection->api;
  void *statement = writer == connection && !connection->owes_result ? running_statement(connection) : NULL;
  if (!statement || !api->stmt_readonly(statement) || !api->get_autocommit(*connection->handle)) return SQLITE_OK;
  hold(connection, "try-commit");
  int has_lock = connection->real->lock(connection->file, EXCLUSIVE_LOCK) == SQLITE_OK;
  return has_lock && is_granted(connection) ? SQLITE_OK : report(connection, SQLITE_BUSY);
}

static void after_write(struct connection *connection) {
  if (__sync_bool_compare_and_swap(&writer, connection, NULL)) report(connection, SQLITE_OK);
}

static void end_transaction(struct connection *connection, int code) {
  report(connection, code);
  if (connection->socket >= 0) close(connection->socket);
  connection->socket = -1;
  connection->may_write = connection->has_snapshot = 0;
}

static int shim_lock(struct file *file, int level) {
  struct connection *connection = CONNECTION(file);
  if (level == SHARED_LOCK) before_read(connection);
  int code = level != RESERVED_LOCK || before_write(connection) ? connection->real->lock(file, level) : SQLITE_BUSY;
  if (level == RESERVED_LOCK && code == SQLITE_OK) writer = connection;
  if (level == EXCLUSIVE_LOCK && code == SQLITE_OK) return after_exclusive_lock(connection);
  if (level == SHARED_LOCK && code != SQLITE_OK) end_transaction(connection, code);
  return level > RESERVED_LOCK || connection->may_write ? code : report(connection, code);
}

static int shim_unlock(struct file *file, int level) {
  struct connection *connection = CONNECTION(file);
  int code = connection->real->unlock(file, level);
  after_write(connection);
  if (level == NO_LOCK) end_transaction(connection, SQLITE_OK);
  return code;
}

/* The header of the WAL index counts the commits. */
static uint32_t wal_version(struct file *file) {
  volatile uint32_t *header = NULL;
  CONNECTION(file)->real->shm_map(file, 0, WAL_INDEX_PAGE_BYTES, 0, &header);
  return header ? header[2] : 0;
}

/* SQLite has read the header before this call. If that changes during the hold, it unlocks and tries again. */
static int lock_wal_reader(struct file *file, int slot) {
  struct connection *connection = CONNECTION(file);
  connection->snapshot = wal_version(file);
  before_read(connection);
  int code = connection->real->shm_lock(file, slot, 1, SHM_LOCK_SHARED);
  if (code != SQLITE_OK) return code;
  connection->will_retry = connection->snapshot != wal_version(file);
  connection->has_snapshot = !connection->will_retry;
  return connection->may_write ? code : report(connection, code);
}

static int lock_wal_writer(struct file *file) {
  struct connection *connection = CONNECTION(file);
  int code = before_write(connection) ? connection->real->shm_lock(file, WAL_WRITE_LOCK, 1, SHM_LOCK_EXCLUSIVE) : SQLITE_BUSY;
  if (code == SQLITE_OK) writer = connection;
  report(connection, code == SQLITE_OK && connection->snapshot != wal_version(file) ? SQLITE_BUSY_SNAPSHOT : code);
  return code;
}

/* Recovery and checkpoints take the write lock without a snapshot, and a writer may move its read lock. */
static int shim_shm_lock(struct file *file, int slot, int count, int operation) {
  struct connection *connection = CONNECTION(file);
  int is_reader = slot >= WAL_FIRST_READ_LOCK && writer != connection;
  if (is_reader && operation == SHM_LOCK_SHARED) return lock_wal_reader(file, slot);
  if (slot == WAL_WRITE_LOCK && operation == SHM_LOCK_EXCLUSIVE && connection->has_snapshot) return lock_wal_writer(file);
  int code = connection->real->shm_lock(file, slot, count, operation);
  if (is_reader && operation == SHM_UNLOCK_SHARED && !connection->will_retry) end_transaction(connection, SQLITE_OK);
  if (slot == WAL_WRITE_LOCK && operation == SHM_UNLOCK_EXCLUSIVE) {
    if (connection->owes_result) connection->snapshot = wal_version(file);
    after_write(connection);
  }
  return code;
}

/* A commit writes the first page of the database, or a WAL frame that states the size of the database. */
static int shim_write(struct file *file, const void *bytes, int length, int64_t offset) {
  struct connection *connection = CONNECTION(file);
  int is_commit = connection->is_wal_file ? length == WAL_FRAME_HEADER_BYTES && memcmp((const char *)bytes + 4, "\0\0\0", 4)
                                          : offset == 0 && writer == connection;
  if (is_commit && writer && !writer->owes_result) hold(writer, "commit");
  return connection->real->write(file, bytes, length, offset);
}

static int shim_control(struct file *file, int operation, void *argument) {
  struct connection *connection = CONNECTION(file);
  char **pragma = argument;
  if (operation == FCNTL_PDB) connection->handle = argument;
  if (operation == FCNTL_BUSYHANDLER) connection->busy_handler = argument;
  if (operation == FCNTL_PRAGMA && !strcasecmp(pragma[1], "locking_mode") && pragma[2] && !strcasecmp(pragma[2], "exclusive"))
    exchange(connection, "unsupported", "PRAGMA locking_mode = EXCLUSIVE");
  if (operation == FCNTL_PRAGMA && !strcasecmp(pragma[1], "foreign_keys") && pragma[2] && !strchr(pragma[2], ' '))
    snprintf(connection->foreign_keys, sizeof connection->foreign_keys, "=%s", pragma[2]);
  return connection->real->control(file, operation, argument);
}

static int shim_close(struct file *file) {
  struct connection *connection = CONNECTION(file);
  after_write(connection);
  end_transaction(connection, SQLITE_OK);
  file->methods = connection->real;
  free(connection);
  return file->methods->close(file);
}

static int attach_shim(struct file *file, const struct api *api, int is_wal_file) {
  struct connection *connection = malloc(sizeof *connection);
  if (!connection) return SQLITE_NOMEM;
  *connection = (struct connection){.methods = *file->methods, .real = file->methods, .file = file, .api = api, .socket = -1, .is_wal_file = is_wal_file};
  connection->methods.close = shim_close;
  connection->methods.write = shim_write;
  connection->methods.lock = shim_lock;
  connection->methods.unlock = shim_unlock;
  connection->methods.control = shim_control;
  connection->methods.shm_lock = shim_shm_lock;
  file->methods = &connection->methods;
  return SQLITE_OK;
}

int usleep(useconds_t us) { return skips_sleeps ? 0 : REAL(usleep)(us); }
unsigned sleep(unsigned seconds) { return skips_sleeps ? 0 : REAL(sleep)(seconds); }
int nanosleep(const struct timespec *time, struct timespec *rest) { return skips_sleeps ? 0 : REAL(nanosleep)(time, rest); }

#ifdef __GLIBC__
/*
 * A held thread owns the mutex of its connection, which is SQLite's only recursive one. If another thread waits for
 * that connection, the preemption takes effect when the statement returns.
 */
int pthread_mutex_unlock(pthread_mutex_t *mutex) {
  static int is_yielding;
  int is_return = was_held && (mutex->__data.__kind & 3) == PTHREAD_MUTEX_RECURSIVE && mutex->__data.__count == 1;
  int has_waiter = is_return && mutex->__data.__lock > 1, result = REAL(pthread_mutex_unlock)(mutex);
  if (is_return) was_held = 0;
  if (has_waiter && !__sync_lock_test_and_set(&is_yielding, 1)) {
    usleep(YIELD_US);
    __sync_lock_release(&is_yielding);
  }
  return result;
}
#endif

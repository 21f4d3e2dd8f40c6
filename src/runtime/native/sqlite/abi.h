/* The parts of SQLite's stable VFS interface that the shim uses, so that it compiles without sqlite3.h. */
enum { SQLITE_OK, SQLITE_BUSY = 5, SQLITE_NOMEM = 7, SQLITE_BUSY_SNAPSHOT = 517 };
enum { NO_LOCK, SHARED_LOCK, RESERVED_LOCK, EXCLUSIVE_LOCK = 4 };
enum { SHM_UNLOCK_SHARED = 5, SHM_LOCK_SHARED = 6, SHM_UNLOCK_EXCLUSIVE = 9, SHM_LOCK_EXCLUSIVE = 10 };
enum { WAL_WRITE_LOCK, WAL_FIRST_READ_LOCK = 3, WAL_FRAME_HEADER_BYTES = 24, WAL_INDEX_PAGE_BYTES = 32768 };
enum { FCNTL_PRAGMA = 14, FCNTL_BUSYHANDLER = 15, FCNTL_PDB = 30 };
enum { OPEN_MAIN_DB = 0x100, OPEN_WAL = 0x80000 };

struct file { const struct io_methods *methods; };

struct io_methods {
  int version;
  int (*close)(struct file *);
  void *read;
  int (*write)(struct file *, const void *, int, int64_t);
  void *truncate, *sync, *size;
  int (*lock)(struct file *, int), (*unlock)(struct file *, int);
  void *check_reserved_lock;
  int (*control)(struct file *, int, void *);
  void *sector_size, *device_characteristics;
  int (*shm_map)(struct file *, int, int, int, volatile uint32_t **), (*shm_lock)(struct file *, int, int, int);
  void *shm_barrier, *shm_unmap, *fetch, *unfetch;
};

struct vfs {
  int version, file_bytes, path_bytes;
  struct vfs *next;
  const char *name;
  void *data;
  int (*open)(struct vfs *, const char *, struct file *, int, int *);
};

struct busy_handler { int (*should_retry)(void *); void *argument; };

/* Positions in sqlite3_api_routines, the table of functions that SQLite gives to extensions and only ever appends to. */
enum { API_FREE = 58, API_GET_AUTOCOMMIT = 60, API_LIBVERSION_NUMBER = 67, API_NEXT_STMT = 152 };
enum { API_STMT_BUSY = 184, API_STMT_READONLY = 185, API_EXPANDED_SQL = 215, EXPANDED_SQL_VERSION = 3014000 };

/* The functions that reveal the running statement. */
struct api {
  void *(*next_stmt)(void *, void *);
  int (*stmt_busy)(void *), (*stmt_readonly)(void *), (*get_autocommit)(void *);
  char *(*expanded_sql)(void *);
  void (*free)(void *);
};

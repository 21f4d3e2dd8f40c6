/* Bun bypasses the C library for epoll_pwait2, but falls back to its epoll_pwait on a kernel without that call. */
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <string.h>
#include <sys/prctl.h>

#define EPOLL_PWAIT2 441

/* The symbol version also identifies the output of `bun build --compile`. */
static int is_bun(void) {
#ifdef __GLIBC__
  if (dlvsym(RTLD_DEFAULT, "uv_clock_gettime", "BUN_1.2")) return 1;
  dlerror();
#endif
  return strcmp(program_invocation_short_name, "bun") == 0;
}

/* Returns whether it succeeded. */
static int adapt_bun(void) {
  struct sock_filter filter[] = {
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, EPOLL_PWAIT2, 0, 1),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
  };
  prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  return !prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &(struct sock_fprog){sizeof filter / sizeof *filter, filter});
}

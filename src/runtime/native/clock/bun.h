/* Bun bypasses the C library for epoll_pwait2, and some versions do so for clock_gettime. */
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

static int redirect_vdso(void) {
#if defined(__x86_64__)
  void *vdso = dlopen("linux-vdso.so.1", RTLD_LAZY | RTLD_NOLOAD), *entry = vdso ? dlsym(vdso, "__vdso_clock_gettime") : NULL;
  /* movabs rax, target; jmp rax */
  struct __attribute__((packed)) { uint16_t load; void *target; uint16_t jump; } code = {0xb848, clock_gettime, 0xe0ff};
  int memory = open("/proc/self/mem", O_RDWR);
  int is_written = entry && pwrite(memory, &code, sizeof code, (off_t)entry) == sizeof code;
  close(memory);
  return is_written;
#else
  return 0;
#endif
}

/* Bun falls back to the C library's epoll_pwait on a kernel without epoll_pwait2. Returns whether both changes succeeded. */
static int adapt_bun(void) {
  struct sock_filter filter[] = {
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0),
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, EPOLL_PWAIT2, 0, 1),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS),
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
  };
  prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  return redirect_vdso() && !prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &(struct sock_fprog){sizeof filter / sizeof *filter, filter});
}

/*
 * The commands craton-hsm, craton-dev, craton-admin and craton-kubernetes of the container image, which has no shell.
 * Replaces itself with the JVM, so that the node receives the container's signals. build.sh writes the argument files.
 */
#define _GNU_SOURCE
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#define INSTALLATION "/usr/lib/craton-hsm"
#define JAVA INSTALLATION "/runtime/bin/java"
#define MAX_JAVA_OPTIONS 64

struct program {
    char *argument_file;
    char *main_class;
};

static const struct program NODE = {"@" INSTALLATION "/commands/node.args", "io.craton.hsm.ops.Main"};
static const struct program DEV = {"@" INSTALLATION "/commands/dev.args", "io.craton.hsm.ops.dev.DevMain"};
static const struct program OFFLINE = {"@" INSTALLATION "/commands/offline.args", "io.craton.hsm.ops.Main"};
static const struct program SETUP = {"@" INSTALLATION "/commands/setup.args", "io.craton.hsm.ops.setup.SetupMain"};
static const struct program ADMIN = {"@" INSTALLATION "/commands/admin.args", "io.craton.hsm.ops.cli.AdminCli"};
static const struct program KUBERNETES = {"@" INSTALLATION "/commands/kubernetes.args",
                                          "io.craton.hsm.kubernetes.KubernetesMain"};

static const struct program *select_program(const char *name, const char *command) {
    if (strcmp(basename(name), "craton-admin") == 0) {
        return &ADMIN;
    }
    if (strcmp(basename(name), "craton-kubernetes") == 0) {
        return &KUBERNETES;
    }
    /* craton-dev is for systems that let you choose the entry point, but not its arguments. */
    if (strcmp(basename(name), "craton-dev") == 0 || strcmp(command, "dev") == 0) {
        return &DEV;
    }
    if (strcmp(command, "node") == 0) {
        return &NODE;
    }
    if (strcmp(command, "status") == 0 || strcmp(command, "recover") == 0 || strcmp(command, "restore") == 0) {
        return &OFFLINE;
    }
    return &SETUP;
}

static void *allocated(void *memory) {
    if (memory == NULL) {
        fputs("craton-hsm: out of memory\n", stderr);
        exit(1);
    }
    return memory;
}

/* Appends the words of CRATON_NODE_JAVA_OPTS at next, and returns the position after them. */
static char **append_java_options(char **next) {
    const char *options = getenv("CRATON_NODE_JAVA_OPTS");
    char *words = allocated(strdup(options == NULL ? "" : options));
    int count = 0;
    for (char *word = strtok(words, " \t\n"); word != NULL; word = strtok(NULL, " \t\n")) {
        if (++count > MAX_JAVA_OPTIONS) {
            fprintf(stderr, "craton-hsm: CRATON_NODE_JAVA_OPTS has more than %d options\n", MAX_JAVA_OPTIONS);
            exit(2);
        }
        *next++ = word;
    }
    return next;
}

/* Kubernetes has no setting for this limit. If it stays too low, the node says so. */
static void raise_locked_memory_limit(void) {
    struct rlimit limit;
    if (getrlimit(RLIMIT_MEMLOCK, &limit) == 0) {
        limit.rlim_cur = limit.rlim_max;
        (void)setrlimit(RLIMIT_MEMLOCK, &limit);
    }
}

int main(int argc, char **argv) {
    if (argc < 1) {
        return 2;
    }
    const struct program *program = select_program(argv[0], argc > 1 ? argv[1] : "");
    /* Java, the argument file, the options, the main class, the arguments without argv[0], and NULL. */
    char **command = allocated(calloc((size_t)argc + MAX_JAVA_OPTIONS + 3, sizeof *command));
    char **next = command;
    *next++ = JAVA;
    *next++ = program->argument_file;
    if (program == &NODE || program == &DEV) {
        next = append_java_options(next);
    }
    *next++ = program->main_class;
    int skipped = program == &DEV && argc > 1 && strcmp(argv[1], "dev") == 0 ? 2 : 1;
    memcpy(next, argv + skipped, (size_t)(argc - skipped) * sizeof *argv);

    /* Flags from outside could open the node to a debugger or an agent. */
    unsetenv("JAVA_TOOL_OPTIONS");
    unsetenv("JDK_JAVA_OPTIONS");
    unsetenv("_JAVA_OPTIONS");
    umask(077);
    raise_locked_memory_limit();
    execv(JAVA, command);
    perror("craton-hsm: cannot run " JAVA);
    return 1;
}

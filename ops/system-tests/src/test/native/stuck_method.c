/*
 * A JVMTI agent that makes the threads of a node hang in one Java method, with a breakpoint. Unlike a Java agent or a
 * debugger, it leaves the start-up cache usable.
 *
 *   java -agentpath:stuck_method=FILE ...
 *
 * FILE has the layout of "control". The tests change it while the node runs.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <jvmti.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdint.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

static struct {
    _Atomic int64_t is_on;
    _Atomic int64_t stuck_threads; /* counted by the agent */
    char signature[240];           /* of the class, such as Ljava/lang/String; */
    char method[240];
} *control;

static JavaVM *machine;
static jvmtiEnv *tools;

static void wait_until(int64_t is_on) {
    while (control->is_on != is_on) {
        nanosleep(&(struct timespec){.tv_nsec = 20000000}, NULL);
    }
}

static void JNICALL hang(jvmtiEnv *env, JNIEnv *jni, jthread thread, jmethodID method, jlocation location) {
    (void)env, (void)jni, (void)thread, (void)method, (void)location;
    control->stuck_threads++;
    wait_until(0);
}

/* Compares and frees a string of JVMTI. */
static int is_named(char *name, const char *wanted) {
    int is_equal = strcmp(name, wanted) == 0;
    (*tools)->Deallocate(tools, (unsigned char *)name);
    return is_equal;
}

typedef jvmtiError(JNICALL *breakpoint_change)(jvmtiEnv *, jmethodID, jlocation);

static void change_methods(jclass class, breakpoint_change change) {
    jint count;
    jmethodID *methods;
    if ((*tools)->GetClassMethods(tools, class, &count, &methods) != JVMTI_ERROR_NONE) {
        return;
    }
    for (jint i = 0; i < count; i++) {
        char *name;
        if ((*tools)->GetMethodName(tools, methods[i], &name, NULL, NULL) == JVMTI_ERROR_NONE && is_named(name, control->method)) {
            (void)change(tools, methods[i], 0);
        }
    }
    (*tools)->Deallocate(tools, (unsigned char *)methods);
}

static void change_breakpoints(JNIEnv *jni, breakpoint_change change) {
    jint count;
    jclass *classes;
    if ((*tools)->GetLoadedClasses(tools, &count, &classes) != JVMTI_ERROR_NONE) {
        return;
    }
    for (jint i = 0; i < count; i++) {
        char *name;
        if ((*tools)->GetClassSignature(tools, classes[i], &name, NULL) == JVMTI_ERROR_NONE && is_named(name, control->signature)) {
            change_methods(classes[i], change);
        }
        (*jni)->DeleteLocalRef(jni, classes[i]);
    }
    (*tools)->Deallocate(tools, (unsigned char *)classes);
}

static void *follow_control(void *unused) {
    JNIEnv *jni;
    wait_until(1);
    if ((*machine)->AttachCurrentThreadAsDaemon(machine, (void **)&jni, NULL) != JNI_OK) {
        return unused;
    }
    for (;;) {
        change_breakpoints(jni, (*tools)->SetBreakpoint);
        wait_until(0);
        change_breakpoints(jni, (*tools)->ClearBreakpoint);
        wait_until(1);
    }
}

JNIEXPORT jint JNICALL Agent_OnLoad(JavaVM *loading, char *path, void *reserved) {
    (void)reserved;
    machine = loading;
    int file = open(path, O_RDWR | O_CLOEXEC);
    control = mmap(NULL, sizeof *control, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    close(file);
    jvmtiCapabilities capabilities = {.can_generate_breakpoint_events = 1};
    jvmtiEventCallbacks callbacks = {.Breakpoint = hang};
    pthread_t thread;
    int failed = control == MAP_FAILED || (*machine)->GetEnv(machine, (void **)&tools, JVMTI_VERSION_1_2) != JNI_OK ||
                 (*tools)->AddCapabilities(tools, &capabilities) ||
                 (*tools)->SetEventCallbacks(tools, &callbacks, sizeof callbacks) ||
                 (*tools)->SetEventNotificationMode(tools, JVMTI_ENABLE, JVMTI_EVENT_BREAKPOINT, NULL) ||
                 pthread_create(&thread, NULL, follow_control, NULL);
    return failed ? JNI_ERR : JNI_OK;
}

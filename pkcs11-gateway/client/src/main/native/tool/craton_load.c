/*
 * craton-load: puts load on a token through any PKCS#11 module, for bin/bench and for the training of the start-up cache.
 * See usage() for the commands. The first call that fails ends the program with exit code 1.
 */
#include <math.h>
#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>

#include "tool.h"
#include "workloads.h"

#define MAX_THREADS 200 /* below the connections that one application may have */
#define MAX_OPERATIONS 32
#define MAX_KEYS 10000000
#define MAX_SECONDS 3600
#define DEFAULT_SIZE 32
/* Concurrent changes share one log entry, so more threads fill a token faster. */
#define KEYS_PER_FILLER 100
#define MAX_FILLERS 64 /* the calls that our module has in flight */
/* How long a thread stays with one of several operations. */
#define TURN_NANOS 20000000
#define NANOS_PER_SECOND 1000000000
/* Latencies are counted in buckets that are 1 % wide. The last one starts at three hours. */
#define BUCKETS_PER_E 100
#define BUCKETS 3000

struct operation {
    const struct workload *workload;
    CK_ULONG size;
};

struct worker {
    pthread_t thread;
    struct job jobs[MAX_OPERATIONS];
    int64_t start_nanos;
    int64_t end_nanos;
    uint64_t calls;
    uint64_t buckets[BUCKETS];
};

/* Set before the workers start. */
static struct job token;
static struct operation operations[MAX_OPERATIONS];
static int operation_count;
static int64_t duration_nanos;
static int64_t timeline_start_nanos; /* 0 unless the command is "timeline" */
static unsigned long first_key;
static unsigned long keys_wanted;
static bool has_some_keys;

static struct worker workers[MAX_THREADS];
static pthread_barrier_t barrier;
static atomic_ulong next_key;
static atomic_ullong calls_this_second;
static atomic_llong longest_nanos_this_second;

__attribute__((noreturn)) static void usage(void) {
    fputs("usage: craton-load MODULE TOKEN PIN_FILE COMMAND\n\n"
          "  measure THREADS SECONDS OPERATION[:SIZE]...\n"
          "      Prints operations per second, and p50 and p99 in microseconds. Several operations take turns.\n"
          "  timeline THREADS SECONDS OPERATION[:SIZE]...\n"
          "      Prints for each second since the start the operations completed, and the longest in microseconds.\n"
          "  paced MILLISECONDS OPERATION[:SIZE]\n"
          "      Repeats the operation with this pause until the standard input ends. Prints the start and end of each in\n"
          "      nanoseconds of the monotonic clock.\n"
          "  fill KEYS\n"
          "      Creates the token keys \"key 0\", \"key 1\" and so on, unless they exist. Anyone can guess their values.\n"
          "  create FIRST END\n"
          "      Creates these keys from FIRST to END - 1 without a check, so that processes can share the work.\n"
          "  slot\n"
          "      Prints the token's slot.\n\n"
          "Operations:\n",
          stderr);
    for (const struct workload *workload = workloads; workload->name != NULL; workload++) {
        fprintf(stderr, "  %-12s %s\n", workload->name, workload->description);
    }
    exit(2);
}

static int64_t now_nanos(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (int64_t)now.tv_sec * NANOS_PER_SECOND + now.tv_nsec;
}

static double parse_number(const char *text, double min, double max) {
    char *end;
    double value = strtod(text, &end);
    if (*end != '\0' || !(value >= min && value <= max)) {
        stop("%s: not a number from %g to %g", text, min, max);
    }
    return value;
}

static struct operation parse_operation(char *text) {
    const char *name = strsep(&text, ":");
    for (const struct workload *workload = workloads; workload->name != NULL; workload++) {
        if (strcmp(workload->name, name) == 0) {
            double max = strncmp(name, "find", 4) == 0 ? MAX_KEYS : MAX_INPUT_BYTES;
            return (struct operation){workload, text == NULL ? DEFAULT_SIZE : (CK_ULONG)parse_number(text, 1, max)};
        }
    }
    usage();
}

static void find_token(const char *module, const char *label) {
    CK_SLOT_ID slots[MAX_SLOTS];
    CK_ULONG count = MAX_SLOTS;
    CK_UTF8CHAR padded[32];
    if (strlen(label) > sizeof padded) {
        usage();
    }
    pad_label(label, padded);
    token.p11 = load_module(module);
    check(token.p11->C_Initialize(&(CK_C_INITIALIZE_ARGS){.flags = CKF_OS_LOCKING_OK}), "C_Initialize");
    check(token.p11->C_GetSlotList(CK_TRUE, slots, &count), "C_GetSlotList");
    for (CK_ULONG i = 0; i < count; i++) {
        CK_TOKEN_INFO info;
        check(token.p11->C_GetTokenInfo(slots[i], &info), "C_GetTokenInfo");
        if (memcmp(info.label, padded, sizeof padded) == 0) {
            token.slot = slots[i];
            return;
        }
    }
    stop("no token has the label %s", label);
}

static void log_in(const char *pin_file) {
    token.session = open_session(&token);
    read_pin(pin_file, &user_pin);
    check(token.p11->C_Login(token.session, CKU_USER, user_pin.bytes, user_pin.size), "C_Login");
    wipe_pins();
}

static void start_thread(pthread_t *thread, void *(*function)(void *), void *argument) {
    if (pthread_create(thread, NULL, function, argument) != 0) {
        stop("could not start a thread");
    }
}

static void run_workers(unsigned count, void *(*function)(void *)) {
    pthread_barrier_init(&barrier, NULL, count);
    for (unsigned i = 0; i < count; i++) {
        start_thread(&workers[i].thread, function, &workers[i]);
    }
    for (unsigned i = 0; i < count; i++) {
        pthread_join(workers[i].thread, NULL);
    }
}

/* ---- measure and timeline ---- */

static void prepare_jobs(struct worker *worker) {
    CK_SESSION_HANDLE session = open_session(&token);
    for (int i = 0; i < operation_count; i++) {
        struct job *job = &worker->jobs[i];
        *job = (struct job){.p11 = token.p11, .slot = token.slot, .session = session, .size = operations[i].size};
        if (getrandom(&job->serial, sizeof job->serial, 0) != sizeof job->serial) {
            stop("no random numbers");
        }
        if (operations[i].workload->prepare != NULL) {
            operations[i].workload->prepare(job);
        }
    }
}

static void record(struct worker *worker, int64_t nanos) {
    int bucket = (int)(log((double)nanos + 1) * BUCKETS_PER_E);
    worker->buckets[bucket < BUCKETS ? bucket : BUCKETS - 1]++;
    worker->calls++;
    if (timeline_start_nanos != 0) {
        calls_this_second++;
        long long longest = longest_nanos_this_second;
        while (nanos > longest && !atomic_compare_exchange_weak(&longest_nanos_this_second, &longest, nanos)) {
        }
    }
}

static void *work(void *argument) {
    struct worker *worker = argument;
    int current = (int)(worker - workers) % operation_count;
    prepare_jobs(worker);
    pthread_barrier_wait(&barrier);
    int64_t now = worker->start_nanos = now_nanos();
    int64_t deadline = (timeline_start_nanos != 0 ? timeline_start_nanos : now) + duration_nanos;
    int64_t end_of_turn = now + TURN_NANOS;
    while (now < deadline) {
        int64_t before = now;
        worker->jobs[current].serial++;
        operations[current].workload->run(&worker->jobs[current]);
        now = now_nanos();
        record(worker, now - before);
        if (now >= end_of_turn) {
            current = (current + 1) % operation_count;
            end_of_turn = now + TURN_NANOS;
        }
    }
    worker->end_nanos = now;
    pthread_barrier_wait(&barrier);
    for (int i = 0; i < operation_count; i++) {
        destroy_token_objects(&worker->jobs[i]);
    }
    return NULL;
}

static double quantile_micros(unsigned threads, double rank) {
    int bucket = 0;
    for (; bucket < BUCKETS - 1; bucket++) {
        for (unsigned i = 0; i < threads; i++) {
            rank -= (double)workers[i].buckets[bucket];
        }
        if (rank <= 0) {
            break;
        }
    }
    return exp((bucket + 0.5) / BUCKETS_PER_E) / 1000;
}

static void print_summary(unsigned threads) {
    int64_t start = INT64_MAX;
    int64_t end = 0;
    double calls = 0;
    for (unsigned i = 0; i < threads; i++) {
        start = workers[i].start_nanos < start ? workers[i].start_nanos : start;
        end = workers[i].end_nanos > end ? workers[i].end_nanos : end;
        calls += (double)workers[i].calls;
    }
    printf("%.1f %.2f %.2f\n", calls * NANOS_PER_SECOND / (double)(end - start), quantile_micros(threads, calls * 0.5),
           quantile_micros(threads, calls * 0.99));
}

static void *print_timeline(void *unused) {
    for (int64_t at = timeline_start_nanos + NANOS_PER_SECOND; at <= timeline_start_nanos + duration_nanos; at += NANOS_PER_SECOND) {
        struct timespec until = {.tv_sec = (time_t)(at / NANOS_PER_SECOND), .tv_nsec = (long)(at % NANOS_PER_SECOND)};
        clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &until, NULL);
        printf("%llu %lld\n", atomic_exchange(&calls_this_second, 0), atomic_exchange(&longest_nanos_this_second, 0) / 1000);
        fflush(stdout);
    }
    return unused;
}

static void measure(int argc, char **argv, bool is_timeline) {
    pthread_t printer;
    unsigned threads = (unsigned)parse_number(argv[5], 1, MAX_THREADS);
    duration_nanos = (int64_t)(parse_number(argv[6], 0.01, MAX_SECONDS) * NANOS_PER_SECOND);
    for (int i = 7; i < argc; i++) {
        operations[operation_count++] = parse_operation(argv[i]);
    }
    if (is_timeline) {
        timeline_start_nanos = now_nanos();
        start_thread(&printer, print_timeline, NULL);
    }
    find_token(argv[1], argv[2]);
    log_in(argv[3]);
    run_workers(threads, work);
    if (is_timeline) {
        pthread_join(printer, NULL);
    } else {
        print_summary(threads);
    }
}

/* ---- paced ---- */

static void pace(char **argv) {
    struct job *job = &workers[0].jobs[0];
    struct pollfd input = {.fd = fileno(stdin), .events = POLLIN};
    int pause_ms = (int)parse_number(argv[5], 0, MAX_SECONDS * 1000);
    operations[operation_count++] = parse_operation(argv[6]);
    find_token(argv[1], argv[2]);
    log_in(argv[3]);
    prepare_jobs(&workers[0]);
    while (poll(&input, 1, pause_ms) == 0) {
        int64_t start = now_nanos();
        job->serial++;
        operations[0].workload->run(job);
        printf("%lld %lld\n", (long long)start, (long long)now_nanos());
        fflush(stdout);
    }
    destroy_token_objects(job);
}

/* ---- fill ---- */

static void *create_keys(void *unused) {
    struct job job = token;
    job.session = open_session(&token);
    for (unsigned long number = next_key++; number < keys_wanted; number = next_key++) {
        /* An interrupted run leaves gaps. */
        if (!has_some_keys || count_keys_numbered(&job, number) == 0) {
            create_numbered_key(&job, number);
        }
        if (number > first_key && (number - first_key) % 10000 == 0) {
            fprintf(stderr, "%lu of %lu keys\n", number - first_key, keys_wanted - first_key);
        }
    }
    return unused;
}

static void fill(char **argv) {
    keys_wanted = (unsigned long)parse_number(argv[5], 1, MAX_KEYS);
    find_token(argv[1], argv[2]);
    log_in(argv[3]);
    CK_ULONG present = count_numbered_keys(&token);
    if (present > keys_wanted) {
        stop("the token already has %lu keys", present);
    }
    has_some_keys = present > 0;
    if (present < keys_wanted) {
        unsigned long fillers = 1 + keys_wanted / KEYS_PER_FILLER;
        run_workers(fillers < MAX_FILLERS ? (unsigned)fillers : MAX_FILLERS, create_keys);
    }
}

static void create(char **argv) {
    next_key = first_key = (unsigned long)parse_number(argv[5], 0, MAX_KEYS);
    keys_wanted = (unsigned long)parse_number(argv[6], 1, MAX_KEYS);
    find_token(argv[1], argv[2]);
    log_in(argv[3]);
    run_workers(MAX_FILLERS, create_keys);
}

int main(int argc, char **argv) {
    const char *command = argc > 4 ? argv[4] : "";
    bool is_timeline = strcmp(command, "timeline") == 0;
    if ((is_timeline || strcmp(command, "measure") == 0) && argc > 7 && argc <= 7 + MAX_OPERATIONS) {
        measure(argc, argv, is_timeline);
    } else if (strcmp(command, "paced") == 0 && argc == 7) {
        pace(argv);
    } else if (strcmp(command, "fill") == 0 && argc == 6) {
        fill(argv);
    } else if (strcmp(command, "create") == 0 && argc == 7) {
        create(argv);
    } else if (strcmp(command, "slot") == 0 && argc == 5) {
        find_token(argv[1], argv[2]);
        printf("%lu\n", token.slot);
    } else {
        usage();
    }
    check(token.p11->C_Finalize(NULL), "C_Finalize");
    return 0;
}

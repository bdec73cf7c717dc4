/*
 * A client for the fault runs. Prints one line per call, with CLOCK_MONOTONIC times in nanoseconds.
 *
 *   p11_chaos MODULE TOKEN PIN_FILE work CLIENT CLIENTS SEED SECONDS
 *   p11_chaos MODULE TOKEN PIN_FILE sign CLIENT CLIENTS SEED SECONDS
 *   p11_chaos MODULE TOKEN PIN_FILE session CLIENT CLIENTS SEED SECONDS
 *   p11_chaos MODULE TOKEN PIN_FILE leaves CLIENT CLIENTS SEED SECONDS
 *   p11_chaos MODULE TOKEN PIN_FILE login CLIENT CLIENTS SEED SECONDS
 *   p11_chaos MODULE TOKEN PIN_FILE guess CLIENT CLIENTS SEED SECONDS
 *   p11_chaos MODULE TOKEN PIN_FILE lease CLIENT CLIENTS SEED SECONDS
 *   p11_chaos MODULE TOKEN PIN_FILE probe CLIENT CLIENTS NUMBER SECONDS
 *   p11_chaos MODULE TOKEN PIN_FILE hoard RESOURCE RESOURCES SEED SECONDS
 *   p11_chaos MODULE TOKEN PIN_FILE look CLIENT CLIENTS ROUNDS -
 *
 * Time is divided into rounds of two seconds. In each round, every client creates one secret key, labelled
 * CLIENT-ROUND, and destroys its key from six rounds earlier. All clients search, read, change, use and destroy each
 * other's recent keys. "sign" only uses them. "look" searches once for every key of all rounds. "login" logs in to and
 * out of its own token, tries wrong PINs in between, and queries the state each time. "guess" tries wrong PINs until
 * the PIN is locked or the time is up, and then tries the correct PIN once. "session" has no rounds: its threads
 * create, read, change, use and destroy session keys, labelled sCLIENT-NUMBER.
 * "leaves" signs different messages with one HSS key, which client 0 generates, and reports a hash of each one-time
 * signature under the label leaf-KEY-LEVEL-INDEX. "hoard" takes as much as it gets of one resource, keeps it for some
 * seconds, and says on standard error how far it got. In "lease", client 0 creates the key labelled "leased" and signs
 * with it until it is gone, and client 1 destroys it. "probe" slowly creates a key, signs with it twice and destroys it,
 * and repeats each call until it is answered. SIGTERM ends the time of a task early. The environment
 * variable PAUSE_MILLIS sets the pause between the calls.
 * Output:
 *
 *   START END OPERATION LABEL VALUE RESULT
 *
 * LABEL is the key's label, "made" for the numbers of new objects, TASK-CLIENT for logins, or "guess" for all guessing
 * clients. VALUE is the value written or read (CKA_ID as a number), the number of keys found, the number of a new
 * object, or the login or PIN state. RESULT is ok, absent (the object or key handle was reported invalid), or the
 * return value if the outcome is unknown.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "pkcs11.h"

#define ROUND_NANOS 2000000000LL
#define DEFAULT_PAUSE_MILLIS 15
#define LOGIN_PAUSE_NANOS 670000000L
/* The same as in Probe.java. */
#define RETRY_PAUSE_NANOS 100000000L
#define MOST_TRIES 4
#define MAX_CLIENTS 16
#define KEPT_ROUNDS 6
/* "sign" starts using a key half this many rounds before it is destroyed, and continues for this many rounds after. */
#define ROUNDS_AROUND_END 4
#define LABEL_SIZE 64
#define SESSION_THREADS 2
/* "session" remembers this many keys. It has destroyed the older half. */
#define RECENT_KEYS 32
#define LEAF_PAUSE_NANOS 135000000L
/* Each level has LMS_SHA256_M32_H5 and LMOTS_SHA256_N32_W2, whose small trees change often. */
#define HSS_LEVELS 4
#define LMS_SIGNATURE_BYTES 4460
#define LMS_KEY_BYTES 56

static CK_FUNCTION_LIST *p11;
static _Thread_local CK_SESSION_HANDLE session;
static _Thread_local CK_SLOT_ID slot;
static CK_BYTE pin[256];
static CK_ULONG pin_length;
static CK_BBOOL yes = CK_TRUE;
static char self[LABEL_SIZE];
static int logged_in;
static _Atomic uint64_t random_state;
static _Atomic uint64_t written;
static atomic_bool stopped;
static long long pause_nanos;

static long long now_nanos(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000000000LL + now.tv_nsec;
}

static void stop(int signal_number) { stopped = signal_number != 0; }

static int goes_on(long long end) { return !stopped && now_nanos() < end; }

static void rest_for(long long nanos) {
    struct timespec pause = {nanos / 1000000000, nanos % 1000000000};
    nanosleep(&pause, NULL);
}

static void rest(void) { rest_for(pause_nanos); }

/* splitmix64 */
static uint64_t draw(void) {
    uint64_t z = random_state += 0x9e3779b97f4a7c15u;
    z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9u;
    z = (z ^ (z >> 27)) * 0x94d049bb133111ebu;
    return z ^ (z >> 31);
}

static void read_pin(const char *path) {
    FILE *file = fopen(path, "r");
    if (!file) {
        perror(path);
        exit(1);
    }
    pin_length = fread(pin, 1, sizeof pin, file);
    fclose(file);
}

static int find_slot(const char *token) {
    CK_SLOT_ID slots[64];
    CK_ULONG count = 64;
    if (p11->C_GetSlotList(CK_TRUE, slots, &count) != CKR_OK) {
        return 0;
    }
    for (CK_ULONG i = 0; i < count; i++) {
        CK_TOKEN_INFO info;
        if (p11->C_GetTokenInfo(slots[i], &info) == CKR_OK && strncmp((char *)info.label, token, strlen(token)) == 0) {
            slot = slots[i];
            return 1;
        }
    }
    return 0;
}

static int is_absent(CK_RV rv) { return rv == CKR_OBJECT_HANDLE_INVALID || rv == CKR_KEY_HANDLE_INVALID; }

static void say(long long start, const char *operation, const char *label, uint64_t value, CK_RV rv) {
    long long end = now_nanos();
    if (rv == CKR_OK || is_absent(rv)) {
        printf("%lld %lld %s %s %llu %s\n", start, end, operation, label, (unsigned long long)value, rv == CKR_OK ? "ok" : "absent");
    } else {
        printf("%lld %lld %s %s %llu 0x%lx\n", start, end, operation, label, (unsigned long long)value, rv);
    }
    fflush(stdout);
}

static int open_session(const char *token) {
    if (!session && (!find_slot(token) || p11->C_OpenSession(slot, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session) != CKR_OK)) {
        session = 0;
    }
    return session != 0;
}

/* An error that reveals the current state is recorded as a read of that state. */
static CK_RV log_in(CK_BYTE *shown, CK_ULONG length) {
    long long start = now_nanos();
    CK_RV rv = p11->C_Login(session, CKU_USER, shown, length);
    if (rv == CKR_OK) {
        say(start, "login", self, 0, rv);
    } else if (rv == CKR_PIN_INCORRECT) {
        say(start, "try", self, 0, CKR_OK);
    } else if (rv == CKR_PIN_LOCKED) {
        say(start, "standing", self, 3, CKR_OK);
    } else if (rv == CKR_USER_ALREADY_LOGGED_IN) {
        say(start, "state", self, 1, CKR_OK);
    } else {
        /* The attempt may have been counted without any other effect. */
        say(start, "try", self, 0, rv);
        if (shown == pin) {
            say(start, "login", self, 0, rv);
        }
    }
    return rv;
}

/* Whether the user is logged in; 2 if the session is gone, -1 if there is no response. */
static int login_state(void) {
    CK_SESSION_INFO info;
    CK_RV rv = p11->C_GetSessionInfo(session, &info);
    if (rv == CKR_SESSION_HANDLE_INVALID || rv == CKR_SESSION_CLOSED) {
        return 2;
    }
    return rv == CKR_OK ? info.state == CKS_RW_USER_FUNCTIONS : -1;
}

/*
 * Returns whether there is a logged-in session. Once established it must persist: its loss is reported and causes a
 * violation.
 */
static int ensure_session(const char *token) {
    if (logged_in) {
        long long start = now_nanos();
        int state = login_state();
        if (state == 1 || state == -1) {
            return state == 1;
        }
        say(start, "state", self, (uint64_t)state, CKR_OK);
        session = 0;
    }
    CK_RV rv = open_session(token) ? log_in(pin, pin_length) : CKR_DEVICE_ERROR;
    logged_in = rv == CKR_OK || rv == CKR_USER_ALREADY_LOGGED_IN;
    return logged_in;
}

static void look_at_login(const char *token) {
    long long start = now_nanos();
    int state = login_state();
    if (state >= 0) {
        say(start, "state", self, (uint64_t)state, CKR_OK);
    }
    if (state == 2) {
        session = 0;
        (void)open_session(token);
    }
    CK_TOKEN_INFO info;
    start = now_nanos();
    if (p11->C_GetTokenInfo(slot, &info) == CKR_OK) {
        int standing = info.flags & CKF_USER_PIN_LOCKED ? 3 : info.flags & CKF_USER_PIN_FINAL_TRY ? 2 : info.flags & CKF_USER_PIN_COUNT_LOW ? 1 : 0;
        say(start, "standing", self, (uint64_t)standing, CKR_OK);
    }
}

static CK_BYTE wrong[] = "not the PIN";

/* Stays below the lockout limit, provided that every attempt is counted once. */
static void log_in_and_out(const char *token, double seconds) {
    long long end = now_nanos() + (long long)(seconds * 1e9);
    int tries = 0;
    while (goes_on(end)) {
        rest_for(LOGIN_PAUSE_NANOS + 2 * pause_nanos);
        if (!open_session(token)) {
            continue;
        }
        CK_RV rv;
        if (logged_in) {
            long long start = now_nanos();
            rv = p11->C_Logout(session);
            if (rv == CKR_USER_NOT_LOGGED_IN) {
                say(start, "state", self, 0, CKR_OK);
            } else {
                say(start, "logout", self, 0, rv);
            }
            logged_in = rv != CKR_OK && rv != CKR_USER_NOT_LOGGED_IN;
        } else if (tries < MOST_TRIES && draw() % 5 != 0) {
            tries++;
            (void)log_in(wrong, sizeof wrong - 1);
        } else {
            rv = log_in(pin, pin_length);
            logged_in = rv == CKR_OK || rv == CKR_USER_ALREADY_LOGGED_IN;
            tries = logged_in ? 0 : tries + 1;
        }
        look_at_login(token);
    }
}

static void guess(const char *token, double seconds) {
    long long end = now_nanos() + (long long)(seconds * 1e9);
    while (!open_session(token) && goes_on(end)) {
        rest();
    }
    while (log_in(wrong, sizeof wrong - 1) != CKR_PIN_LOCKED && goes_on(end)) {
        rest();
    }
    log_in(pin, pin_length);
}

/* Returns the handle, or 0. */
static CK_OBJECT_HANDLE create(const char *label, uint64_t value, CK_BBOOL on_token) {
    CK_OBJECT_CLASS class = CKO_SECRET_KEY;
    CK_KEY_TYPE type = CKK_GENERIC_SECRET;
    CK_BYTE secret[32] = {7};
    CK_ATTRIBUTE template[] = {
        {CKA_CLASS, &class, sizeof class}, {CKA_KEY_TYPE, &type, sizeof type},        {CKA_TOKEN, &on_token, 1}, {CKA_PRIVATE, &yes, 1},
        {CKA_SIGN, &yes, 1},               {CKA_LABEL, (void *)label, strlen(label)}, {CKA_ID, &value, sizeof value}, {CKA_VALUE, secret, sizeof secret}};
    CK_OBJECT_HANDLE object;
    long long start = now_nanos();
    CK_RV rv = p11->C_CreateObject(session, template, sizeof template / sizeof *template, &object);
    say(start, "create", label, value, rv);
    if (on_token) {
        /* The handle of a token object is twice its number. */
        say(start, "number", "made", rv == CKR_OK ? object >> 1 : 0, rv);
    }
    return rv == CKR_OK ? object : 0;
}

/*
 * Searches for a label and prints the number of matches. Returns whether there was a response. Sets the object to one
 * of the matches, or to 0.
 */
static int search(const char *label, CK_OBJECT_HANDLE *object) {
    CK_ATTRIBUTE wanted[] = {{CKA_LABEL, (void *)label, strlen(label)}};
    CK_OBJECT_HANDLE found[4] = {0};
    CK_ULONG count = 0;
    long long start = now_nanos();
    CK_RV rv = p11->C_FindObjectsInit(session, wanted, 1);
    if (rv == CKR_OK) {
        rv = p11->C_FindObjects(session, found, 4, &count);
        CK_RV ended = p11->C_FindObjectsFinal(session);
        rv = rv == CKR_OK ? ended : rv;
    }
    say(start, "find", label, count, rv);
    *object = rv == CKR_OK ? found[0] : 0;
    return rv == CKR_OK;
}

static CK_OBJECT_HANDLE find(const char *label) {
    CK_OBJECT_HANDLE object;
    (void)search(label, &object);
    return object;
}

static void get(const char *label, CK_OBJECT_HANDLE object) {
    uint64_t value = 0;
    CK_ATTRIBUTE wanted = {CKA_ID, &value, sizeof value};
    long long start = now_nanos();
    say(start, "get", label, value, p11->C_GetAttributeValue(session, object, &wanted, 1));
}

static void set(const char *label, CK_OBJECT_HANDLE object, uint64_t value) {
    CK_ATTRIBUTE wanted = {CKA_ID, &value, sizeof value};
    long long start = now_nanos();
    say(start, "set", label, value, p11->C_SetAttributeValue(session, object, &wanted, 1));
}

static CK_RV sign(const char *label, CK_OBJECT_HANDLE object) {
    CK_MECHANISM mechanism = {CKM_SHA256_HMAC, NULL, 0};
    CK_BYTE data[16] = {1};
    CK_BYTE mac[32];
    CK_ULONG length = sizeof mac;
    long long start = now_nanos();
    CK_RV rv = p11->C_SignInit(session, &mechanism, object);
    if (rv == CKR_OK) {
        rv = p11->C_Sign(session, data, sizeof data, mac, &length);
    }
    say(start, "sign", label, 0, rv);
    return rv;
}

static CK_RV destroy(const char *label, CK_OBJECT_HANDLE object) {
    long long start = now_nanos();
    CK_RV rv = p11->C_DestroyObject(session, object);
    say(start, "destroy", label, 0, rv);
    return rv;
}

/* The handles found so far for the keys of the latest rounds. */
static CK_OBJECT_HANDLE known[KEPT_ROUNDS][MAX_CLIENTS];

static void name(char *label, uint64_t client, long long round) {
    snprintf(label, LABEL_SIZE, "%llu-%lld", (unsigned long long)client, round);
}

/* Creates this round's key and destroys the oldest one. */
static void begin_round(uint64_t client, long long round) {
    char label[LABEL_SIZE];
    CK_OBJECT_HANDLE *row = known[round % KEPT_ROUNDS];
    if (row[client]) {
        name(label, client, round - KEPT_ROUNDS);
        destroy(label, row[client]);
    }
    memset(row, 0, sizeof known[0]);
    name(label, client, round);
    (void)create(label, client << 32 | ++written, CK_TRUE);
}

static void work(const char *token, uint64_t client, uint64_t clients, double seconds) {
    long long begin = now_nanos();
    long long end = begin + (long long)(seconds * 1e9);
    long long round = -1;
    while (goes_on(end)) {
        rest();
        if (!ensure_session(token)) {
            continue;
        }
        long long current = (now_nanos() - begin) / ROUND_NANOS;
        while (round < current && goes_on(end)) {
            begin_round(client, ++round);
        }
        char label[LABEL_SIZE];
        long long which = round - (long long)(draw() % KEPT_ROUNDS);
        which = which < 0 ? 0 : which;
        uint64_t whose = draw() % clients;
        CK_OBJECT_HANDLE *object = &known[which % KEPT_ROUNDS][whose];
        name(label, whose, which);
        uint64_t act = draw() % 100;
        if (!*object || act < 20) {
            CK_OBJECT_HANDLE found = find(label);
            *object = found ? found : *object;
        } else if (act < 45) {
            get(label, *object);
        } else if (act < 67) {
            set(label, *object, client << 32 | ++written);
        } else if (act < 98) {
            sign(label, *object);
        } else {
            destroy(label, *object);
        }
    }
}

/*
 * Finds the keys of a round, then only signs with them until they should all be destroyed. Such an application never
 * needs the leader, so it stays with a partitioned node for as long as that node signs.
 */
static void sign_only(const char *token, uint64_t clients, double seconds) {
    long long begin = now_nanos();
    long long end = begin + (long long)(seconds * 1e9);
    while (goes_on(end)) {
        rest();
        if (!ensure_session(token)) {
            continue;
        }
        char label[LABEL_SIZE];
        long long round = (now_nanos() - begin) / ROUND_NANOS - KEPT_ROUNDS + ROUNDS_AROUND_END / 2;
        CK_OBJECT_HANDLE found[MAX_CLIENTS] = {0};
        for (uint64_t whose = 0; whose < clients && round >= 0; whose++) {
            name(label, whose, round);
            found[whose] = find(label);
        }
        while (goes_on(end) && now_nanos() < begin + (round + KEPT_ROUNDS + ROUNDS_AROUND_END) * ROUND_NANOS) {
            rest();
            uint64_t whose = draw() % clients;
            if (found[whose]) {
                name(label, whose, round);
                sign(label, found[whose]);
            }
        }
    }
}

/* The number keeps the IDs of the probes apart. A key with an ID that is in use would wait for the other nodes. */
static void probe(const char *token, uint64_t number, double seconds) {
    long long end = now_nanos() + (long long)(seconds * 1e9);
    while (goes_on(end) && !ensure_session(token)) {
        rest_for(RETRY_PAUSE_NANOS);
    }
    char label[2 * LABEL_SIZE];
    CK_OBJECT_HANDLE key = 0;
    for (int step = 0; goes_on(end);) {
        int is_answered;
        if (step == 0) {
            snprintf(label, sizeof label, "%s-%llu", self, (unsigned long long)++written);
            key = create(label, number << 32 | written, CK_TRUE);
            is_answered = key != 0;
        } else {
            CK_RV rv = step == 3 ? destroy(label, key) : sign(label, key);
            is_answered = rv == CKR_OK || is_absent(rv);
        }
        step = (step + is_answered) % 4;
        rest_for(is_answered ? pause_nanos : RETRY_PAUSE_NANOS);
    }
}

static void outlive_lease(const char *token, uint64_t client, double seconds) {
    long long end = now_nanos() + (long long)(seconds * 1e9);
    while (!ensure_session(token) && goes_on(end)) {
        rest();
    }
    CK_OBJECT_HANDLE key = client == 0 ? create("leased", 1, CK_TRUE) : 0;
    for (int is_gone = 0; !is_gone && goes_on(end); rest()) {
        if (client == 0) {
            is_gone = is_absent(sign("leased", key));
        } else if (key) {
            destroy("leased", key);
            key = 0;
        } else {
            is_gone = search("leased", &key) && !key;
        }
    }
}

static void generate_hss_key(const char *label) {
    CK_MECHANISM mechanism = {CKM_HSS_KEY_PAIR_GEN, NULL, 0};
    CK_ULONG levels = HSS_LEVELS, trees[HSS_LEVELS] = {5, 5, 5, 5}, leaves[HSS_LEVELS] = {2, 2, 2, 2};
    CK_ATTRIBUTE template[] = {
        {CKA_TOKEN, &yes, 1}, {CKA_LABEL, (void *)label, strlen(label)}, {CKA_HSS_LEVELS, &levels, sizeof levels},
        {CKA_HSS_LMS_TYPES, trees, sizeof trees}, {CKA_HSS_LMOTS_TYPES, leaves, sizeof leaves}};
    CK_OBJECT_HANDLE public_key, key;
    long long start = now_nanos();
    CK_RV rv = p11->C_GenerateKeyPair(session, &mechanism, NULL, 0, template, sizeof template / sizeof *template, &public_key, &key);
    say(start, "number", "made", rv == CKR_OK ? key >> 1 : 0, rv);
}

/* Unlike find, it records nothing. */
static CK_OBJECT_HANDLE find_hss_key(const char *label) {
    CK_ATTRIBUTE wanted = {CKA_LABEL, (void *)label, strlen(label)};
    CK_OBJECT_HANDLE key = 0;
    CK_ULONG count = 0;
    if (p11->C_FindObjectsInit(session, &wanted, 1) == CKR_OK) {
        p11->C_FindObjects(session, &key, 1, &count);
        p11->C_FindObjectsFinal(session);
    }
    return count == 1 ? key : 0;
}

/* FNV-1a */
static uint64_t hash_of(const CK_BYTE *bytes, size_t size) {
    uint64_t hash = 0xcbf29ce484222325u;
    for (size_t i = 0; i < size; i++) {
        hash = (hash ^ bytes[i]) * 0x100000001b3u;
    }
    return hash;
}

/* Reports the one-time signature of each level, unless it is the same as in this client's previous signature. */
static void sign_with_leaf(CK_OBJECT_HANDLE key) {
    static uint64_t previous[HSS_LEVELS];
    CK_MECHANISM mechanism = {CKM_HSS, NULL, 0};
    CK_BYTE signature[4 + HSS_LEVELS * (LMS_SIGNATURE_BYTES + LMS_KEY_BYTES)];
    CK_ULONG length = sizeof signature;
    uint64_t message = draw();
    long long start = now_nanos();
    CK_RV rv = p11->C_SignInit(session, &mechanism, key);
    if (rv == CKR_OK) {
        rv = p11->C_Sign(session, (CK_BYTE *)&message, sizeof message, signature, &length);
    }
    if (rv != CKR_OK) {
        say(start, "leaf", "leaf-unknown", 0, rv);
        return;
    }
    unsigned index = 0;
    for (int level = 0; level < HSS_LEVELS; level++) {
        const CK_BYTE *part = signature + 4 + level * (LMS_SIGNATURE_BYTES + LMS_KEY_BYTES);
        uint64_t hash = hash_of(part, LMS_SIGNATURE_BYTES);
        char label[LABEL_SIZE];
        index = index << 5 | part[3];
        snprintf(label, sizeof label, "leaf-%lu-%d-%u", key, level, index);
        if (hash != previous[level]) {
            say(start, "leaf", label, hash, rv);
        }
        previous[level] = hash;
    }
}

static void use_leaves(const char *token, uint64_t client, double seconds) {
    long long end = now_nanos() + (long long)(seconds * 1e9);
    CK_OBJECT_HANDLE key = 0;
    while (goes_on(end)) {
        rest_for(LEAF_PAUSE_NANOS + pause_nanos);
        if (!ensure_session(token)) {
            continue;
        }
        key = key ? key : find_hss_key("hss");
        if (key) {
            sign_with_leaf(key);
        } else if (client == 0) {
            generate_hss_key("hss");
        }
    }
}

/* What the threads of "session" share. */
static struct {
    const char *token;
    uint64_t client;
    long long end;
    atomic_llong next;
    pthread_mutex_t lock; /* guards recent */
    struct {
        long long number;
        CK_OBJECT_HANDLE handle;
    } recent[RECENT_KEYS];
} shared = {.lock = PTHREAD_MUTEX_INITIALIZER};

static void name_session_key(char *label, long long number) {
    snprintf(label, LABEL_SIZE, "s%llu-%lld", (unsigned long long)shared.client, number);
}

/* Sets the label and returns the handle, or 0 if the key's creation was not answered yet or is too long ago. */
static CK_OBJECT_HANDLE session_key(char *label, long long number) {
    name_session_key(label, number);
    pthread_mutex_lock(&shared.lock);
    int is_known = number >= 0 && shared.recent[number % RECENT_KEYS].number == number;
    CK_OBJECT_HANDLE handle = is_known ? shared.recent[number % RECENT_KEYS].handle : 0;
    pthread_mutex_unlock(&shared.lock);
    return handle;
}

/* The key may be one that the other thread is creating or destroying. A search can find it before its creator knows it. */
static void use_session_key(long long number) {
    char label[LABEL_SIZE];
    CK_OBJECT_HANDLE key = session_key(label, number);
    uint64_t act = draw() % 100;
    if (!key || act < 5) {
        (void)find(label);
    } else if (act < 40) {
        get(label, key);
    } else if (act < 50) {
        set(label, key, shared.client << 32 | ++written);
    } else {
        sign(label, key);
    }
}

/* Every key is read before it is destroyed, and once more some time after, so that no loss or return goes unseen. */
static void change_session_keys(void) {
    char label[LABEL_SIZE];
    long long number = shared.next++;
    CK_OBJECT_HANDLE key = session_key(label, number - RECENT_KEYS);
    if (key) {
        get(label, key);
    }
    key = session_key(label, number - RECENT_KEYS / 2);
    if (key) {
        get(label, key);
        destroy(label, key);
    }
    name_session_key(label, number);
    key = create(label, shared.client << 32 | ++written, CK_FALSE);
    pthread_mutex_lock(&shared.lock);
    shared.recent[number % RECENT_KEYS].number = number;
    shared.recent[number % RECENT_KEYS].handle = key;
    pthread_mutex_unlock(&shared.lock);
    use_session_key(shared.next - 1 - (long long)(draw() % (draw() % 2 ? SESSION_THREADS : RECENT_KEYS)));
}

static void *session_thread(void *unused) {
    while (goes_on(shared.end)) {
        rest();
        if (open_session(shared.token)) {
            change_session_keys();
        }
    }
    return unused;
}

/* Each thread has its own session, and uses the keys of all threads. */
static void work_in_sessions(const char *token, uint64_t client, double seconds) {
    pthread_t threads[SESSION_THREADS];
    shared.token = token;
    shared.client = client;
    shared.end = now_nanos() + (long long)(seconds * 1e9);
    while (goes_on(shared.end) && !ensure_session(token)) {
        rest();
    }
    for (int i = 0; i < SESSION_THREADS; i++) {
        if (pthread_create(&threads[i], NULL, session_thread, NULL) != 0) {
            exit(1);
        }
    }
    for (int i = 0; i < SESSION_THREADS; i++) {
        pthread_join(threads[i], NULL);
    }
    (void)ensure_session(token); /* reports a lost login */
}

static void rest_until(long long deadline) {
    if (now_nanos() > deadline) {
        fprintf(stderr, "%s: no answer within a minute\n", self);
        exit(1);
    }
    rest();
}

static void look(const char *token, uint64_t clients, long long rounds) {
    long long deadline = now_nanos() + 60000000000LL;
    while (!ensure_session(token)) {
        rest_until(deadline);
    }
    for (uint64_t client = 0; client < clients; client++) {
        for (long long round = 0; round < rounds; round++) {
            char label[LABEL_SIZE];
            CK_OBJECT_HANDLE object;
            name(label, client, round);
            while (!search(label, &object)) {
                rest_until(deadline);
            }
            if (object) {
                get(label, object);
            }
        }
    }
}

/* ---- a hostile application ---- */

#define HOARDED_OBJECT_BYTES 60000
#define MAX_HOARDED_OBJECTS 65536
#define HOLD_SECONDS 4

static CK_BYTE ballast[1 << 20];
static CK_OBJECT_HANDLE hoarded[MAX_HOARDED_OBJECTS];
static size_t hoarded_count;

static CK_RV take_session(void) {
    return p11->C_OpenSession(slot, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session);
}

/* A node cannot release the plaintext of AES-GCM before the tag, so it keeps all input. */
static CK_RV take_unfinished_operation(void) {
    CK_ULONG key_bytes = 32;
    CK_ATTRIBUTE template[] = {{CKA_VALUE_LEN, &key_bytes, sizeof key_bytes}, {CKA_DECRYPT, &yes, 1}};
    CK_GCM_PARAMS parameters = {ballast, 12, 96, NULL, 0, 128};
    CK_OBJECT_HANDLE key;
    CK_RV rv = take_session();
    rv = rv != CKR_OK ? rv : p11->C_GenerateKey(session, &(CK_MECHANISM){CKM_AES_KEY_GEN, NULL, 0}, template, 2, &key);
    rv = rv != CKR_OK ? rv : p11->C_DecryptInit(session, &(CK_MECHANISM){CKM_AES_GCM, &parameters, sizeof parameters}, key);
    for (int part = 0; part < 8 && rv == CKR_OK; part++) {
        rv = p11->C_DecryptUpdate(session, ballast, sizeof ballast, ballast, &(CK_ULONG){sizeof ballast});
    }
    return rv;
}

static CK_RV create_large(CK_BBOOL on_token, CK_OBJECT_HANDLE *object) {
    CK_OBJECT_CLASS class = CKO_DATA;
    CK_ATTRIBUTE template[] = {{CKA_CLASS, &class, sizeof class}, {CKA_TOKEN, &on_token, 1}, {CKA_VALUE, ballast, HOARDED_OBJECT_BYTES}};
    return p11->C_CreateObject(session, template, 3, object);
}

static CK_RV take_session_object(void) {
    CK_RV rv = draw() % 64 == 0 ? take_session() : CKR_OK;
    return rv != CKR_OK ? rv : create_large(CK_FALSE, &(CK_OBJECT_HANDLE){0});
}

static CK_RV take_token_object(void) {
    if (hoarded_count == MAX_HOARDED_OBJECTS) {
        return CKR_HOST_MEMORY;
    }
    long long start = now_nanos();
    CK_RV rv = create_large(CK_TRUE, &hoarded[hoarded_count]);
    if (rv != CKR_DEVICE_MEMORY) {
        say(start, "number", "made", rv == CKR_OK ? hoarded[hoarded_count++] >> 1 : 0, rv);
    }
    return rv;
}

static CK_RV take_search(void) {
    uint64_t unique = draw();
    memcpy(ballast, &unique, sizeof unique);
    CK_RV rv = take_session();
    return rv != CKR_OK ? rv : p11->C_FindObjectsInit(session, &(CK_ATTRIBUTE){CKA_LABEL, ballast, 400}, draw() % 2);
}

static const struct {
    const char *name;
    CK_RV (*take)(void);
} resources[] = {
    {"unfinished operations of 8 MiB", take_unfinished_operation},
    {"session objects of 60 KB", take_session_object},
    {"token objects of 60 KB", take_token_object},
    {"sessions", take_session},
    {"sessions with an unfinished search", take_search},
};

static void hoard(const char *token, uint64_t resource, double seconds) {
    long long end = now_nanos() + (long long)(seconds * 1e9);
    while (!ensure_session(token) && goes_on(end)) {
        rest();
    }
    if (!logged_in || resource >= sizeof resources / sizeof *resources) {
        fprintf(stderr, "the hostile application cannot start\n");
        exit(1);
    }
    CK_RV rv = CKR_OK;
    unsigned long taken = 0;
    while (rv != CKR_DEVICE_MEMORY && rv != CKR_SESSION_COUNT && goes_on(end)) {
        rv = resources[resource].take();
        taken += rv == CKR_OK;
    }
    fprintf(stderr, "  took %lu %s; the last call returned 0x%lx\n", taken, resources[resource].name, rv);
    nanosleep(&(struct timespec){.tv_sec = HOLD_SECONDS}, NULL);
    for (size_t i = 0; i < hoarded_count; i++) {
        (void)p11->C_DestroyObject(session, hoarded[i]);
    }
}

int main(int argc, char **argv) {
    if (argc != 9) {
        fprintf(stderr, "usage: p11_chaos MODULE TOKEN PIN_FILE work|sign|session|leaves|login|guess|lease|probe|hoard CLIENT CLIENTS SEED SECONDS | look CLIENT CLIENTS ROUNDS -\n");
        return 2;
    }
    signal(SIGTERM, stop);
    void *module = dlopen(argv[1], RTLD_NOW | RTLD_LOCAL);
    CK_C_GetFunctionList functions = module ? (CK_C_GetFunctionList)dlsym(module, "C_GetFunctionList") : NULL;
    if (!functions || functions(&p11) != CKR_OK || p11->C_Initialize(NULL) != CKR_OK) {
        fprintf(stderr, "%s is no PKCS#11 module\n", argv[1]);
        return 1;
    }
    read_pin(argv[3]);
    const char *pause = getenv("PAUSE_MILLIS");
    pause_nanos = (pause ? atoll(pause) : DEFAULT_PAUSE_MILLIS) * 1000000;
    uint64_t client = strtoull(argv[5], NULL, 10);
    uint64_t clients = strtoull(argv[6], NULL, 10);
    if (clients < 1 || clients > MAX_CLIENTS || client >= clients) {
        fprintf(stderr, "there are 1 to %d clients, counted from 0\n", MAX_CLIENTS);
        return 2;
    }
    const char *token = argv[2];
    const char *task = argv[4];
    snprintf(self, sizeof self, "%s-%llu", task, (unsigned long long)client);
    random_state = strtoull(argv[7], NULL, 10) * 1000003 + (uint64_t)task[0] * MAX_CLIENTS + client;
    if (strcmp(task, "work") == 0) {
        work(token, client, clients, atof(argv[8]));
    } else if (strcmp(task, "sign") == 0) {
        sign_only(token, clients, atof(argv[8]));
    } else if (strcmp(task, "session") == 0) {
        work_in_sessions(token, client, atof(argv[8]));
    } else if (strcmp(task, "leaves") == 0) {
        use_leaves(token, client, atof(argv[8]));
    } else if (strcmp(task, "login") == 0) {
        log_in_and_out(token, atof(argv[8]));
    } else if (strcmp(task, "lease") == 0) {
        outlive_lease(token, client, atof(argv[8]));
    } else if (strcmp(task, "probe") == 0) {
        snprintf(self, sizeof self, "%s-%s", task, argv[7]);
        probe(token, strtoull(argv[7], NULL, 10), atof(argv[8]));
    } else if (strcmp(task, "hoard") == 0) {
        snprintf(self, sizeof self, "%s-%s", task, argv[7]); /* each process has a login of its own */
        hoard(token, client, atof(argv[8]));
    } else if (strcmp(task, "guess") == 0) {
        strcpy(self, task); /* all clients use up the attempts of one PIN */
        guess(token, atof(argv[8]));
    } else {
        look(token, clients, atoll(argv[7]));
    }
    p11->C_Finalize(NULL);
    return 0;
}

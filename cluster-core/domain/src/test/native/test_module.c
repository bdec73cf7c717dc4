/*
 * The module of TestModule.java. It passes calls on to SoftHSM2, unless a file in DIRECTORY asks for a fault. With IS_NXP,
 * it has the limits that docs/reference/devices.md lists for nxp-hse. Every argument is one 64-bit word.
 */
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

typedef unsigned long word;
typedef word (*function)(word, word, word, word, word, word, word, word);
typedef struct { word version; function at[68]; } function_list;
typedef struct { word type; void *value; word length; } attribute;

#define FUNCTIONS(X) \
    X(C_Initialize, 0) X(C_Finalize, 1) X(C_GetSlotList, 4) X(C_GetTokenInfo, 6) X(C_GetMechanismList, 7) \
    X(C_GetMechanismInfo, 8) X(C_OpenSession, 12) X(C_GetSessionInfo, 15) X(C_Login, 18) X(C_CreateObject, 20) \
    X(C_DestroyObject, 22) X(C_GetAttributeValue, 24) X(C_SetAttributeValue, 25) X(C_FindObjectsInit, 26) \
    X(C_FindObjects, 27) X(C_FindObjectsFinal, 28) X(C_EncryptInit, 29) X(C_Encrypt, 30) X(C_DecryptInit, 33) \
    X(C_Decrypt, 34) X(C_SignInit, 42) X(C_Sign, 43) X(C_SignUpdate, 44) X(C_SignFinal, 45) X(C_VerifyInit, 48) \
    X(C_Verify, 49) X(C_GenerateKey, 58) X(C_GenerateKeyPair, 59) X(C_WrapKey, 60) X(C_UnwrapKey, 61) \
    X(C_DeriveKey, 62) X(C_GenerateRandom, 64)
#define POSITION(name, position) name = position,
enum { FUNCTIONS(POSITION) };

enum { OK, ARGUMENTS_BAD = 7, TYPE_INVALID = 0x12, DEVICE_REMOVED = 0x32, MECHANISM_INVALID = 0x70, SESSION_COUNT = 0xb1 };
enum { DEVICE_ERROR = 0x30 };
enum { CLASS, LABEL = 3, KEY_TYPE = 0x100, ID = 0x102, MODULUS_BITS = 0x121, VALUE_BITS = 0x160, VALUE_LEN, EXTRACTABLE, EC_POINT = 0x181 };
enum { PUBLIC_KEY = 2, RSA = 0, EC = 3, AES = 0x1f, AES_GCM = 0x1087 };
enum { ID_BYTES = 3, MAX_LABEL_BYTES = 32, MAX_SESSIONS = 15, MAX_ATTRIBUTES = 64, DESCRIBED_MECHANISMS = 4 };

/* AES with ECB, CBC, GCM, CTR and CMAC; HMAC; RSA with PKCS#1 v1.5, OAEP and PSS; ECDSA; SHA-256. */
static const word MECHANISMS[] = {0x1081, 0x1082, AES_GCM, 0x1086, 0x108a, 0x251, 1, 0x40, 9, 0xd, 0x43, 0x1041, 0x250};

/* The IDs of the keys that were created since the last C_Finalize. */
static const char UNSAVED[] = DIRECTORY "/unsaved";

static function_list *softhsm, own;
static pthread_mutex_t device = PTHREAD_MUTEX_INITIALIZER;
static bool removed;
static int sessions;

static word pass(int position, const word *a) {
    return softhsm->at[position](a[0], a[1], a[2], a[3], a[4], a[5], a[6], a[7]);
}
#define CALL(position, ...) pass(position, (word[8]){__VA_ARGS__})

static attribute *in_template(word template, word count, word type) {
    for (attribute *each = (attribute *)template; count > 0; count--, each++) {
        if (each->type == type) return each;
    }
    return NULL;
}

static void get(word session, word object, word type, void *value, word length) {
    attribute wanted = {type, value, length};
    CALL(C_GetAttributeValue, session, object, (word)&wanted, 1);
}

/* Returns 0 if there is no such object. */
static word with_id(word session, void *id, bool only_public) {
    word class = PUBLIC_KEY, object = 0, count = 0;
    attribute match[] = {{ID, id, ID_BYTES}, {CLASS, &class, sizeof class}};
    CALL(C_FindObjectsInit, session, (word)match, only_public ? 2 : 1);
    CALL(C_FindObjects, session, (word)&object, 1, (word)&count);
    CALL(C_FindObjectsFinal, session);
    return count ? object : 0;
}

static word public_half(word session, word object) {
    char id[ID_BYTES] = {0};
    get(session, object, ID, id, sizeof id);
    word half = with_id(session, id, true);
    return half ? half : object;
}

static void forget_unsaved(word session) {
    FILE *file = fopen(UNSAVED, "r");
    if (!file) return;
    for (char id[ID_BYTES]; fread(id, sizeof id, 1, file);) {
        while (CALL(C_DestroyObject, session, with_id(session, id, false)) == OK) {}
    }
    fclose(file);
    unlink(UNSAVED);
}

/* The ID must name a free slot in the non-volatile catalog, in the group for the type of the key. */
static bool claim_slot(word session, word template, word count) {
    attribute *id = in_template(template, count, ID), *label = in_template(template, count, LABEL);
    attribute *type = in_template(template, count, KEY_TYPE);
    if (!id || id->length != ID_BYTES || !label || label->length > MAX_LABEL_BYTES || !type) return false;
    word kind = *(word *)type->value;
    char *slot = id->value, group = kind == AES ? 1 : kind == EC ? 2 : kind == RSA ? 3 : 4;
    if (slot[2] != 1 || slot[1] != group || with_id(session, slot, false)) return false;
    FILE *file = fopen(UNSAVED, "a");
    return file && fwrite(slot, ID_BYTES, 1, file) && fclose(file) == 0;
}

static word generate_key(const word *a) {
    attribute *bits = in_template(a[2], a[3], VALUE_BITS);
    if (!bits || a[3] > MAX_ATTRIBUTES || !claim_slot(a[0], a[2], a[3])) return ARGUMENTS_BAD;
    word bytes = *(word *)bits->value / 8, count = 1;
    attribute template[MAX_ATTRIBUTES] = {{VALUE_LEN, &bytes, sizeof bytes}}, *given = (attribute *)a[2];
    for (word i = 0; i < a[3]; i++) {
        if (given[i].type != VALUE_BITS && given[i].type != VALUE_LEN) template[count++] = given[i];
    }
    return CALL(C_GenerateKey, a[0], a[1], (word)template, count, a[4]);
}

/* Returns one object at a time, and hides the public halves. */
static word find_next(const word *a) {
    word result, class;
    do {
        class = 0;
        result = CALL(C_FindObjects, a[0], a[1], 1, a[3]);
        if (result == OK && *(word *)a[3]) get(a[0], *(word *)a[1], CLASS, &class, sizeof class);
    } while (class == PUBLIC_KEY);
    return result;
}

static word imitate_nxp(int position, word *a) {
    word result;
    switch (position) {
    case C_Finalize:
        sessions = 0;
        unlink(UNSAVED);
        break;
    case C_OpenSession:
        if (++sessions > MAX_SESSIONS) return SESSION_COUNT;
        break;
    case C_Login:
        result = CALL(C_Login, a[0], a[1], (word)PIN, strlen(PIN));
        if (result == OK) forget_unsaved(a[0]);
        return result;
    case C_GetMechanismList:
        if (a[1]) memcpy((void *)a[1], MECHANISMS, sizeof MECHANISMS);
        *(word *)a[2] = sizeof MECHANISMS / sizeof(word);
        return OK;
    case C_GetMechanismInfo:
        for (int i = 0; i < DESCRIBED_MECHANISMS; i++) {
            if (MECHANISMS[i] == a[1]) return pass(position, a);
        }
        return MECHANISM_INVALID;
    case C_FindObjectsInit:
        a[1] = (word)in_template(a[1], a[2], CLASS);
        a[2] = a[1] != 0;
        break;
    case C_FindObjects:
        return find_next(a);
    case C_GetAttributeValue:
        if (in_template(a[2], a[3], EC_POINT) || in_template(a[2], a[3], MODULUS_BITS)) a[1] = public_half(a[0], a[1]);
        result = pass(position, a);
        return result == TYPE_INVALID ? OK : result;
    case C_CreateObject:
        if (!claim_slot(a[0], a[1], a[2])) return ARGUMENTS_BAD;
        break;
    case C_GenerateKey:
        return generate_key(a);
    case C_GenerateKeyPair:
        result = claim_slot(a[0], a[4], a[5]) ? pass(position, a) : ARGUMENTS_BAD;
        *(word *)a[6] = *(word *)a[7];
        return result;
    case C_DestroyObject:
        if (public_half(a[0], a[1]) != a[1]) CALL(C_DestroyObject, a[0], public_half(a[0], a[1]));
        break;
    case C_VerifyInit:
    case C_EncryptInit:
    case C_DecryptInit:
        /* The real module would take the standard's parameters for an IV. */
        if (*(word *)a[1] == AES_GCM) return ARGUMENTS_BAD;
        if (position != C_DecryptInit) a[2] = public_half(a[0], a[2]);
        break;
    }
    return pass(position, a);
}

static bool take_fault(const char *name, const char *fault) {
    char file[sizeof DIRECTORY + 64];
    snprintf(file, sizeof file, "%s/%s.%s", DIRECTORY, name, fault);
    return unlink(file) == 0;
}

static void crash(void) {
    *(volatile int *)NULL = 0;
}

static word intercept(const char *name, int position, word *arguments) {
    pthread_mutex_lock(&device);
    /* Vendors' modules print too. */
    dprintf(STDOUT_FILENO, "%s\n", name);
    if (take_fault(name, "CRASH")) crash();
    if (take_fault(name, "MAKE_EXTRACTABLE")) *(bool *)in_template(arguments[2], arguments[3], EXTRACTABLE)->value = true;
    if (take_fault(name, "HANG")) {
        while (access(DIRECTORY "/hold", F_OK) == 0) usleep(10000);
    }
    removed = (removed && position != C_Initialize) || access(DIRECTORY "/unplugged", F_OK) == 0;
    /* Processes that use one store at the same time lose each other's new objects. */
    int store = open(getenv("SOFTHSM2_CONF"), O_RDONLY | O_CLOEXEC);
    flock(store, LOCK_EX);
    word result = removed && position != C_Finalize ? DEVICE_REMOVED
                  : IS_NXP                          ? imitate_nxp(position, arguments)
                                                    : pass(position, arguments);
    close(store);
    if (take_fault(name, "DEVICE_ERROR")) result = DEVICE_ERROR;
    if (take_fault(name, "CRASH_AFTER")) crash();
    pthread_mutex_unlock(&device);
    return result;
}

#define DEFINE(name, position) \
    static word own_##name(word a, word b, word c, word d, word e, word f, word g, word h) { \
        return intercept(#name, position, (word[]){a, b, c, d, e, f, g, h}); \
    }
FUNCTIONS(DEFINE)

word C_GetFunctionList(function_list **list) {
    word (*entry)(function_list **) = dlsym(dlopen(SOFTHSM, RTLD_NOW), "C_GetFunctionList");
    word result = entry(&softhsm);
    own = *softhsm;
#define INSTALL(name, position) own.at[position] = own_##name;
    FUNCTIONS(INSTALL)
    if (IS_NXP) {
        own.at[C_WrapKey] = own.at[C_UnwrapKey] = own.at[C_DeriveKey] = NULL;
        own.at[C_SetAttributeValue] = own.at[C_SignUpdate] = own.at[C_SignFinal] = NULL;
    }
    *list = &own;
    return result;
}

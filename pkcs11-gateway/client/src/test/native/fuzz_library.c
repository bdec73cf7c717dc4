/*
 * Fuzzes the client library with distorted replies and arbitrary arguments. The fake gateway runs on a thread of this
 * process. The first half of an input is a list of calls (one byte each, plus arguments); the second half is a list of
 * changes to the replies.
 */
#include <pthread.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "discovery.h"
#include "gate.h"
#include "pkcs11.h"

int fake_gateway(int argc, char **argv);
extern void (*distort)(uint8_t *frame, size_t size);

int LLVMFuzzerInitialize(int *argc, char ***argv);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

struct input {
    const uint8_t *at;
    const uint8_t *end;
};

static struct input calls;
static struct input changes;
static char directory[] = "/tmp/craton-fuzz.XXXXXX";
static char socket_path[64], notes_path[64];

static uint8_t take(struct input *input) {
    return input->at < input->end ? *input->at++ : 0;
}

/*
 * Changes one byte of each reply, in the header or body. The length is unchanged, or the library would wait for more.
 */
static void change(uint8_t *frame, size_t size) {
    if (changes.at < changes.end) {
        size_t at = (size_t)take(&changes) | (size_t)take(&changes) << 8;
        frame[4 + at % (size - 4)] ^= take(&changes);
    }
}

static void *serve(void *unused) {
    char *arguments[] = {"fake_gateway", socket_path, notes_path, "receipts=8", "uncommitted=1", NULL};
    (void)fake_gateway(5, arguments);
    return unused;
}

int LLVMFuzzerInitialize(int *argc, char ***argv) {
    char configuration[64];
    pthread_t thread;
    (void)argc;
    (void)argv;
    if (mkdtemp(directory) == NULL) {
        abort();
    }
    snprintf(socket_path, sizeof socket_path, "%s/s", directory);
    snprintf(notes_path, sizeof notes_path, "/dev/null");
    snprintf(configuration, sizeof configuration, "%s/client.conf", directory);
    FILE *file = fopen(configuration, "we");
    if (file == NULL) {
        abort();
    }
    fprintf(file, "socket = %s\nconnect_timeout_ms = 100\nattempt_timeout_ms = 100\ncall_timeout_ms = 100\n"
        "tls_authorities = none\ntls_certificate = none\ntls_private_key = none\n", socket_path);
    fclose(file);
    setenv("CRATON_HSM_CONFIG", configuration, 1);
    if (freopen("/dev/null", "we", stdout) == NULL || pthread_create(&thread, NULL, serve, NULL) != 0) {
        abort();
    }
    while (access(socket_path, F_OK) != 0) {
        usleep(1000);
    }
    return 0;
}

/* ---- calls ---- */

static CK_BYTE in[300], out[600];

static void reads_slots(CK_SESSION_HANDLE session) {
    CK_SLOT_ID slots[4];
    CK_MECHANISM_TYPE types[8];
    CK_ULONG count = take(&calls) % 5, kinds = take(&calls) % 9;
    CK_TOKEN_INFO token;
    CK_MECHANISM_INFO info;
    CK_SESSION_INFO now;
    (void)C_GetSlotList(CK_TRUE, slots, &count);
    (void)C_GetTokenInfo(take(&calls), &token);
    (void)C_GetMechanismList(0, types, &kinds);
    (void)C_GetMechanismInfo(0, CKM_ECDSA, &info);
    (void)C_GetSessionInfo(session, &now);
}

static void reads_objects(CK_SESSION_HANDLE session) {
    CK_OBJECT_HANDLE found[40];
    CK_ULONG count = 0;
    CK_ATTRIBUTE wanted[] = {{CKA_LABEL, in, take(&calls)}, {CKA_VALUE, out, take(&calls)}, {take(&calls), NULL, 0}};
    (void)C_FindObjectsInit(session, wanted, 1);
    for (unsigned i = 0; i < 20; i++) {
        (void)C_FindObjects(session, found, sizeof found / sizeof *found, &count);
    }
    (void)C_FindObjectsFinal(session);
    (void)C_GetAttributeValue(session, take(&calls), wanted, 3);
    (void)C_CreateObject(session, wanted, take(&calls) % 4, &found[0]);
}

static void signs(CK_SESSION_HANDLE session) {
    static const CK_MECHANISM_TYPE types[] = {CKM_ECDSA, CKM_RSA_PKCS, CKM_SHA256_HMAC, CKM_SHA256_RSA_PKCS};
    CK_MECHANISM mechanism = {types[take(&calls) % 4], in, take(&calls) % 3 == 0 ? 3 : 0};
    CK_ULONG size = sizeof out, small = take(&calls);
    (void)C_SignInit(session, &mechanism, 7 + take(&calls) % 5);
    (void)C_SignUpdate(session, in, take(&calls));
    (void)C_SignFinal(session, out, &small);
    (void)C_Sign(session, in, take(&calls), out, &size);
}

static void encrypts(CK_SESSION_HANDLE session) {
    CK_GCM_PARAMS gcm = {in, take(&calls) % 20, take(&calls), in, take(&calls), 128};
    CK_MECHANISM sealing = {CKM_AES_GCM, &gcm, sizeof gcm}, cbc = {CKM_AES_CBC_PAD, in, 16};
    CK_ULONG size = sizeof out, rest = 20;
    (void)C_EncryptInit(session, take(&calls) % 2 == 0 ? &sealing : &cbc, 9);
    (void)C_EncryptUpdate(session, in, take(&calls), out, &size);
    (void)C_EncryptFinal(session, out, &rest);
    size = sizeof out;
    (void)C_DecryptInit(session, &cbc, 9);
    (void)C_Decrypt(session, in, take(&calls), out, &size);
}

/* A saved state is untrusted input. */
static void restores_a_state(CK_SESSION_HANDLE session) {
    CK_MECHANISM sha = {CKM_SHA256, NULL, 0};
    CK_BYTE state[400];
    CK_ULONG size = sizeof state;
    (void)C_DigestInit(session, &sha);
    (void)C_DigestUpdate(session, in, take(&calls));
    if (C_GetOperationState(session, state, &size) == CKR_OK) {
        state[take(&calls) % size] ^= take(&calls);
        (void)C_SetOperationState(session, state, size - take(&calls) % 3, 0, 0);
    }
    size = sizeof out;
    (void)C_DigestFinal(session, out, &size);
}

/* Collects receipts and moves, so that the next call presents them. */
static void destroys(CK_SESSION_HANDLE session) {
    struct ch_library *library = ch_enter();
    (void)C_DestroyObject(session, 2);
    (void)C_DestroyObject(session, 3);
    ch_count_move(&library->transport.gateways);
    ch_leave(library);
}

static void generates(CK_SESSION_HANDLE session) {
    CK_MECHANISM pairs = {CKM_EC_KEY_PAIR_GEN, NULL, 0}, aes = {CKM_AES_KEY_GEN, NULL, 0};
    CK_OBJECT_HANDLE one = 0, two = 0;
    CK_ASYNC_DATA result = {0};
    (void)C_GenerateKeyPair(session, &pairs, NULL, 0, NULL, 0, &one, &two);
    (void)C_AsyncComplete(session, (CK_UTF8CHAR *)"C_GenerateKeyPair", &result);
    (void)C_GenerateKey(session, &aes, NULL, 0, &one);
    (void)C_AsyncJoin(session, (CK_UTF8CHAR *)"C_Sign", take(&calls), out, take(&calls));
    (void)C_AsyncComplete(session, (CK_UTF8CHAR *)"C_Sign", &result);
    destroys(session);
    (void)C_GenerateRandom(session, out, take(&calls));
}

/* Applies the addresses from the input, then an empty list, so that no call goes to them. */
static void hears_of_gateways(CK_SESSION_HANDLE session) {
    uint8_t memory[1024];
    struct ch_gateway named[4];
    struct ch_gateways_reply reply = {.version = 1, .gateways = {.count = 4, .items = named}};
    struct ch_library *library = ch_enter();
    (void)session;
    for (unsigned i = 0; i < 4; i++) {
        uint32_t length = take(&calls), left = (uint32_t)(calls.end - calls.at);
        named[i].address = (struct ch_bytes){calls.at, length < left ? length : left};
        calls.at += named[i].address.size;
    }
    for (; reply.version <= 2; reply.version++, reply.gateways.count = 0) {
        struct ch_writer out;
        struct ch_reader body;
        ch_writer_init(&out, memory, sizeof memory, CH_MAX_FRAME_BYTES);
        ch_put_gateways_reply(&out, &reply);
        ch_reader_init(&body, out.data, out.size);
        if (!ch_gateways_learn(&library->transport, &body)) {
            abort();
        }
        ch_writer_wipe(&out);
    }
    if (ch_gateways_count(&library->transport) != 1) {
        abort();
    }
    ch_leave(library);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    static void (*const groups[])(CK_SESSION_HANDLE) = {reads_slots, reads_objects, signs, encrypts, restores_a_state, generates, hears_of_gateways};
    CK_C_INITIALIZE_ARGS arguments = {.flags = CKF_OS_LOCKING_OK};
    CK_SESSION_HANDLE session = 0;
    calls = (struct input){data, data + size / 2};
    changes = (struct input){data + size / 2, data + size};
    distort = NULL;
    memset(in, take(&calls), sizeof in);
    if (C_Initialize(&arguments) != CKR_OK) {
        abort();
    }
    distort = change;
    (void)C_OpenSession(0, CKF_SERIAL_SESSION | CKF_RW_SESSION | (take(&calls) % 2 == 0 ? CKF_ASYNC_SESSION : 0), NULL, NULL, &session);
    for (unsigned i = 0; i < 4 && calls.at < calls.end; i++) {
        groups[take(&calls) % (sizeof groups / sizeof *groups)](session);
    }
    if (C_Finalize(NULL) != CKR_OK) {
        abort();
    }
    return 0;
}

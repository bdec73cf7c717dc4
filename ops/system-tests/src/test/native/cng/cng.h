/* Shared by the parts of the test program for the key storage provider. */
#ifndef CRATON_CNG_H
#define CRATON_CNG_H

#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "ksp.h"

extern const struct ksp_functions *ksp;
extern NCRYPT_PROV_HANDLE provider;
/* From the file user.pin. */
extern wchar_t pin[257];
/* The input of every signature. A shorter hash is its beginning. */
extern BYTE hash[64];

#define IS(code, function, ...) expect(ksp->function(__VA_ARGS__), code, __FILE__, __LINE__, #function "(" #__VA_ARGS__ ")")
#define OK(function, ...) IS(ERROR_SUCCESS, function, __VA_ARGS__)
#define HOLDS(condition) expect(!(condition), 0, __FILE__, __LINE__, #condition)
void expect(LONG got, LONG wanted, const char *file, int line, const char *text);

struct bytes {
    BYTE data[8192];
    DWORD size;
};

/* The arguments for a result, and for an input. */
#define INTO(bytes) (bytes).data, sizeof(bytes).data, &(bytes).size
#define FROM(bytes) (bytes).data, (bytes).size

/* Files are in the working directory. */
struct bytes read_file(const char *name);
void write_file(const char *name, const struct bytes *content);
bool are_equal(struct bytes one, struct bytes other);

LONG set_pin(NCRYPT_KEY_HANDLE key, const wchar_t *text);
NCRYPT_KEY_HANDLE open_key(const wchar_t *name);
/* Without a name, an ephemeral key. */
NCRYPT_KEY_HANDLE generate(const wchar_t *algorithm, const wchar_t *name, DWORD flags);
struct bytes public_blob(NCRYPT_KEY_HANDLE key);
/* Signs the first 32 bytes of the hash, with PKCS#1 v1.5 for RSA. */
LONG sign(NCRYPT_KEY_HANDLE key, struct bytes *signature);

void test_functions(void);
void test_arguments(void);

#endif

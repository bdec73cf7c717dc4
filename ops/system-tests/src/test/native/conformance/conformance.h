/*
 * Shared by the groups of the conformance program: the module, a dedicated token, and calls that are checked and
 * counted.
 */
#ifndef CRATON_CONFORMANCE_H
#define CRATON_CONFORMANCE_H

#include <stdbool.h>
#include <stddef.h>

#include "pkcs11.h"

extern CK_FUNCTION_LIST_3_2 *p11;

/* Calls the function, which must return that code. */
#define IS(code, function, ...) check(#function, p11->function(__VA_ARGS__), code, __FILE__, __LINE__, #function "(" #__VA_ARGS__ ")")
#define OK(function, ...) IS(CKR_OK, function, __VA_ARGS__)
/* Asserts any other condition. */
#define HOLDS(condition) expect(condition, __FILE__, __LINE__, #condition)

#define COUNT(template) (sizeof(template) / sizeof *(template))
#define FIELD(type, value) {type, &(value), sizeof(value)}

void check(const char *function, CK_RV got, CK_RV wanted, const char *file, int line, const char *call);
void expect(bool condition, const char *file, int line, const char *text);
/* Returns whether the standard allows that code for the function, and records it as seen. */
bool answered(const char *function, CK_RV code);
/*
 * Prints the codes that were returned and the possible codes that were not. Returns the number of function and code
 * pairs seen.
 */
unsigned print_coverage(void);
const char *name_of(CK_RV code);

/* The program's own token, its PINs, and objects that every group may use but not change. */
extern CK_SLOT_ID slot;
#define SO_PIN ((CK_UTF8CHAR *)"conformance-so")
#define SO_PIN_SIZE 14UL
#define USER_PIN ((CK_UTF8CHAR *)"conformance")
#define USER_PIN_SIZE 11UL
#define NO_OBJECT ((CK_OBJECT_HANDLE)0x7ffffffffffffULL)

struct keys {
    CK_OBJECT_HANDLE aes, secret, rsa_public, rsa_private, ec_public, ec_private, data;
};
extern struct keys keys;

/* A session with the user logged in. */
CK_SESSION_HANDLE open_session(void);

void test_life(void);
void test_token(void);
void test_objects(void);
void test_keys(void);
void test_ciphers(void);
void test_signatures(void);
void test_reauthentication(void);
void test_digests(void);
void test_messages(void);
void test_transport(void);
void test_encapsulation(void);
void test_stateful(void);
void test_states(void);
void test_asynchronous(void);
void test_compatibility(void);
void test_widths(void);
/* Calls every function with each pointer NULL and each count out of range, in a session with all operations active. */
void test_arguments(void);
/* Erases the token, so it runs last. */
void test_reinitialization(void);

#endif

/* The table of handles and the conversion of attributes, with the types of Windows and under the sanitizers. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "aliases.h"
#include "attributes.h"

#define CHECK(condition) check(condition, __LINE__, #condition)

_Static_assert(sizeof(CK_ATTRIBUTE) == 16 && sizeof(CK_GCM_PARAMS) == 32 && sizeof(CK_FUNCTION_LIST) == 2 + 68 * 8, "the sizes on Windows x64");

static unsigned failures;

static void check(bool condition, int line, const char *text) {
    if (!condition) {
        printf("line %d: %s\n", line, text);
        failures++;
    }
}

static CK_OBJECT_HANDLE handle_of(struct ch_aliases *aliases, uint32_t slot, uint64_t object, struct ch_alias **owner) {
    CK_OBJECT_HANDLE handle = 0;
    CHECK(ch_alias_of(aliases, slot, object, owner, &handle) == CKR_OK);
    return handle;
}

static void keeps_small_handles_of_token_objects(struct ch_aliases *aliases) {
    CHECK(handle_of(aliases, 0, 0x7ffffffe, NULL) == 0x7ffffffe && aliases->count == 0);
    CHECK(ch_alias_resolve(aliases, 0x7ffffffe) == 0x7ffffffe);
    CHECK(ch_alias_resolve(aliases, handle_of(aliases, 0, 0x80000000, NULL)) == 0x80000000);
    CHECK(ch_alias_resolve(aliases, 0x90000000) == UINT64_MAX);
}

static void ends_aliases_with_their_object_or_session(struct ch_aliases *aliases) {
    enum { OBJECTS = 50000 };
    struct ch_alias *one = NULL, *other = NULL;
    CK_OBJECT_HANDLE in_other_slot = handle_of(aliases, 1, 1ULL << 40 | 1, &other);
    for (uint64_t i = 0; i < OBJECTS; i++) {
        CK_OBJECT_HANDLE handle = handle_of(aliases, 0, 1ULL << 40 | i << 1 | 1, &one);
        CHECK(handle != in_other_slot && handle == handle_of(aliases, 0, 1ULL << 40 | i << 1 | 1, NULL));
    }
    for (uint64_t i = 0; i < OBJECTS; i += 7) {
        ch_alias_drop(aliases, 0, 1ULL << 40 | i << 1 | 1);
    }
    ch_aliases_drop_owned(aliases, &one);
    CHECK(aliases->count == 1 && ch_alias_resolve(aliases, in_other_slot) == (1ULL << 40 | 1));
    ch_aliases_drop_owned(aliases, &other);
    CHECK(ch_alias_resolve(aliases, in_other_slot) == UINT64_MAX);
}

static void skips_numbers_in_use_after_the_counter_wraps(struct ch_aliases *aliases) {
    CK_OBJECT_HANDLE first = handle_of(aliases, 0, 3, NULL);
    aliases->last = 0x7ffffffe;
    CHECK(handle_of(aliases, 0, 5, NULL) == 0x80000000);
    CHECK(handle_of(aliases, 0, 7, NULL) == first + 1 && ch_alias_resolve(aliases, first) == 3);
}

static void refuses_an_alias_above_the_limit(struct ch_aliases *aliases) {
    CK_OBJECT_HANDLE handle;
    aliases->count = CH_MAX_ALIASES - 1;
    CHECK(ch_alias_of(aliases, 0, 3, NULL, &handle) == CKR_OK);
    CHECK(ch_alias_of(aliases, 0, 5, NULL, &handle) == CKR_HOST_MEMORY);
    aliases->count = 1;
}

static void widens_unaligned_numbers_up_to_the_limit(void) {
    static struct ch_template template;
    uint8_t *unaligned = (uint8_t *)calloc(CH_MAX_MECHANISMS + 2, sizeof(CK_ULONG)) + 1;
    const uint64_t expected[] = {UINT64_MAX, 0};
    memset(unaligned, 0xff, sizeof(CK_ULONG));
    CK_ATTRIBUTE attribute = {CKA_ALLOWED_MECHANISMS, unaligned, CH_MAX_MECHANISMS * sizeof(CK_ULONG)};
    CHECK(ch_read_template(&attribute, 1, &template) == CKR_OK && template.items[0].value.size == CH_MAX_MECHANISMS * 8);
    CHECK(memcmp(template.items[0].value.data, expected, sizeof expected) == 0);
    attribute.ulValueLen += sizeof(CK_ULONG);
    CHECK(ch_read_template(&attribute, 1, &template) == CKR_ATTRIBUTE_VALUE_INVALID);
    free(unaligned - 1);
}

static void narrows_numbers_within_the_buffer(void) {
    const uint64_t wide[] = {5, 1ULL << 32, 9};
    CK_ULONG *narrow = calloc(2, sizeof *narrow);
    struct ch_attribute_result result = {CH_ATTRIBUTE_VALUE, {(const uint8_t *)wide, sizeof wide - 1}}; /* ends in a part of a number */
    CK_ATTRIBUTE attribute = {CKA_HSS_LMS_TYPES, NULL, 0};
    CHECK(ch_fill_attribute(&attribute, &result) == CKR_OK && attribute.ulValueLen == 2 * sizeof *narrow);
    attribute.pValue = narrow;
    CHECK(ch_fill_attribute(&attribute, &result) == CKR_OK && narrow[0] == 5 && narrow[1] == CK_UNAVAILABLE_INFORMATION);
    attribute.ulValueLen--;
    CHECK(ch_fill_attribute(&attribute, &result) == CKR_BUFFER_TOO_SMALL);
    free(narrow);
}

int main(void) {
    void (*const tests[])(struct ch_aliases *) = {keeps_small_handles_of_token_objects, ends_aliases_with_their_object_or_session,
        skips_numbers_in_use_after_the_counter_wraps, refuses_an_alias_above_the_limit};
    for (size_t i = 0; i < sizeof tests / sizeof *tests; i++) {
        struct ch_aliases aliases = {0};
        ch_aliases_init(&aliases);
        tests[i](&aliases);
        ch_aliases_free(&aliases);
    }
    widens_unaligned_numbers_up_to_the_limit();
    narrows_numbers_within_the_buffer();
    return failures != 0;
}

/* Templates as applications pass them. */
#ifndef CRATON_ATTRIBUTES_H
#define CRATON_ATTRIBUTES_H

#include "pkcs11.h"
#include "wire_messages.h"

/* Maximum total encoded size of the nested templates in one template. Far more than real templates need. */
#define CH_MAX_NESTED_BYTES 4096

struct ch_template {
    struct ch_attribute items[CH_MAX_ATTRIBUTES];
    struct ch_attribute_list list;
    uint8_t nested[CH_MAX_NESTED_BYTES];
    size_t nested_size;
    /* The numbers of the template, where CK_ULONG has 32 bits. One attribute may list all mechanisms. */
    uint64_t widened[sizeof(CK_ULONG) < sizeof(uint64_t) ? CH_MAX_MECHANISMS : 1];
    size_t widened_count;
};

/* Validates a template and builds a list that borrows the application's values. */
CK_RV ch_read_template(const CK_ATTRIBUTE *attributes, CK_ULONG count, struct ch_template *template);
/* Copies one result into the application's attribute (PKCS#11 3.2, section 5.7.5). */
CK_RV ch_fill_attribute(CK_ATTRIBUTE *attribute, const struct ch_attribute_result *result);

#endif

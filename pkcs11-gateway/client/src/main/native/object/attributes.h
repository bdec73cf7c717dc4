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
};

/* Whether the attribute's value is an array of attributes. */
bool ch_holds_template(CK_ATTRIBUTE_TYPE type);

/* Validates a template and builds a list that borrows the application's values. */
CK_RV ch_read_template(const CK_ATTRIBUTE *attributes, CK_ULONG count, struct ch_template *template);

#endif

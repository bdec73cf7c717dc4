#include "attributes.h"

#include "call.h"

bool ch_holds_template(CK_ATTRIBUTE_TYPE type) {
    switch (type & ~CKF_ARRAY_ATTRIBUTE) {
        case CKA_ENCAPSULATE_TEMPLATE: /* published without the flag, and later with it */
        case CKA_DECAPSULATE_TEMPLATE:
            return true;
        default:
            return type == CKA_WRAP_TEMPLATE || type == CKA_UNWRAP_TEMPLATE || type == CKA_DERIVE_TEMPLATE;
    }
}

static CK_RV read_value(const CK_ATTRIBUTE *attribute, struct ch_attribute *item) {
    if (attribute->ulValueLen > CH_MAX_ATTRIBUTE_BYTES || (attribute->pValue == NULL && attribute->ulValueLen > 0)) {
        return CKR_ATTRIBUTE_VALUE_INVALID;
    }
    *item = (struct ch_attribute){attribute->type, ch_bytes_of(attribute->pValue, attribute->ulValueLen)};
    return CKR_OK;
}

/* Appends the encoding of the attribute's nested template to template->nested. */
static CK_RV read_nested(const CK_ATTRIBUTE *attribute, struct ch_template *template, struct ch_attribute *item) {
    struct ch_attribute items[CH_MAX_ATTRIBUTES];
    const CK_ATTRIBUTE *inner = attribute->pValue;
    CK_ULONG count = attribute->ulValueLen / sizeof *inner;
    if (attribute->ulValueLen % sizeof *inner != 0 || count > CH_MAX_ATTRIBUTES || (inner == NULL && count > 0)) {
        return CKR_ATTRIBUTE_VALUE_INVALID;
    }
    for (CK_ULONG i = 0; i < count; i++) {
        CK_RV rv = ch_holds_template(inner[i].type) ? CKR_ATTRIBUTE_VALUE_INVALID : read_value(&inner[i], &items[i]);
        if (rv != CKR_OK) {
            return rv;
        }
    }
    struct ch_nested_template nested = {.attributes = {.count = (uint32_t)count, .items = items}};
    struct ch_writer out;
    uint8_t *start = template->nested + template->nested_size;
    size_t room = sizeof template->nested - template->nested_size;
    ch_writer_init(&out, start, room, room);
    ch_put_nested_template(&out, &nested);
    *item = (struct ch_attribute){attribute->type, {start, (uint32_t)out.size}};
    template->nested_size += out.size;
    return out.failed ? CKR_ATTRIBUTE_VALUE_INVALID : CKR_OK;
}

CK_RV ch_read_template(const CK_ATTRIBUTE *attributes, CK_ULONG count, struct ch_template *template) {
    if (attributes == NULL && count > 0) {
        return CKR_ARGUMENTS_BAD;
    }
    if (count > CH_MAX_ATTRIBUTES) {
        return CKR_TEMPLATE_INCONSISTENT; /* more attributes than types, so some are duplicates */
    }
    template->nested_size = 0;
    for (CK_ULONG i = 0; i < count; i++) {
        CK_RV rv = ch_holds_template(attributes[i].type)
            ? read_nested(&attributes[i], template, &template->items[i])
            : read_value(&attributes[i], &template->items[i]);
        if (rv != CKR_OK) {
            return rv;
        }
    }
    template->list = (struct ch_attribute_list){.count = (uint32_t)count, .items = template->items};
    return CKR_OK;
}

#include "attributes.h"

#include <string.h>

_Static_assert(__BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__, "numbers of 64 bits are sent unconverted");

enum kind {
    BYTES,    /* sent as it is */
    NUMBERS,  /* one CK_ULONG, or an array of them; each has 64 bits on the wire */
    TEMPLATE, /* an array of attributes */
};

static enum kind kind_of(uint64_t type) {
    switch (type) {
#include "attribute_kinds.inc"
        default:
            return BYTES;
    }
}

static bool needs_conversion(uint64_t type) {
    return sizeof(CK_ULONG) < sizeof(uint64_t) && kind_of(type) == NUMBERS;
}

/* Copies the numbers to template->widened, with 64 bits each. */
static CK_RV widen(struct ch_bytes *value, struct ch_template *template) {
    size_t count = value->size / sizeof(CK_ULONG);
    uint64_t *widened = template->widened + template->widened_count;
    if (count > sizeof template->widened / sizeof *widened - template->widened_count) {
        return CKR_ATTRIBUTE_VALUE_INVALID;
    }
    for (size_t i = 0; i < count; i++) {
        CK_ULONG number;
        memcpy(&number, value->data + i * sizeof number, sizeof number);
        widened[i] = number == CK_UNAVAILABLE_INFORMATION ? UINT64_MAX : number;
    }
    template->widened_count += count;
    *value = (struct ch_bytes){(const uint8_t *)widened, (uint32_t)(count * sizeof *widened)};
    return CKR_OK;
}

/* A number of the wrong length is sent as it is, and the node refuses it. */
static CK_RV read_value(const CK_ATTRIBUTE *attribute, struct ch_template *template, struct ch_attribute *item) {
    if (attribute->ulValueLen > CH_MAX_ATTRIBUTE_BYTES || (attribute->pValue == NULL && attribute->ulValueLen > 0)) {
        return CKR_ATTRIBUTE_VALUE_INVALID;
    }
    *item = (struct ch_attribute){attribute->type, {attribute->pValue, (uint32_t)attribute->ulValueLen}};
    return needs_conversion(item->type) && item->value.size % sizeof(CK_ULONG) == 0 ? widen(&item->value, template) : CKR_OK;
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
        CK_RV rv = kind_of(inner[i].type) == TEMPLATE ? CKR_ATTRIBUTE_VALUE_INVALID : read_value(&inner[i], template, &items[i]);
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
    template->widened_count = 0;
    for (CK_ULONG i = 0; i < count; i++) {
        CK_RV rv = kind_of(attributes[i].type) == TEMPLATE
            ? read_nested(&attributes[i], template, &template->items[i])
            : read_value(&attributes[i], template, &template->items[i]);
        if (rv != CKR_OK) {
            return rv;
        }
    }
    template->list = (struct ch_attribute_list){.count = (uint32_t)count, .items = template->items};
    return CKR_OK;
}

/* A number that does not fit becomes CK_UNAVAILABLE_INFORMATION. */
static void narrow(struct ch_bytes value, uint8_t *target) {
    for (size_t i = 0; i < value.size / sizeof(uint64_t); i++) {
        uint64_t wide;
        memcpy(&wide, value.data + i * sizeof wide, sizeof wide);
        CK_ULONG number = wide < CK_UNAVAILABLE_INFORMATION ? (CK_ULONG)wide : CK_UNAVAILABLE_INFORMATION;
        memcpy(target + i * sizeof number, &number, sizeof number);
    }
}

/* Copies a value out, or returns its length. */
static CK_RV fill_value(CK_ATTRIBUTE *attribute, struct ch_bytes value) {
    bool converts = needs_conversion(attribute->type);
    CK_ULONG size = converts ? value.size / sizeof(uint64_t) * sizeof(CK_ULONG) : value.size;
    if (attribute->pValue != NULL && attribute->ulValueLen < size) {
        attribute->ulValueLen = CK_UNAVAILABLE_INFORMATION;
        return CKR_BUFFER_TOO_SMALL;
    }
    if (attribute->pValue != NULL && converts) {
        narrow(value, attribute->pValue);
    } else if (attribute->pValue != NULL && size > 0) {
        memcpy(attribute->pValue, value.data, size);
    }
    attribute->ulValueLen = size;
    return CKR_OK;
}

/* Copies a nested template into the application's attribute array. */
static CK_RV fill_template(CK_ATTRIBUTE *attribute, struct ch_bytes value) {
    struct ch_reader in;
    struct ch_nested_template template;
    struct ch_attribute each;
    CK_ATTRIBUTE *inner = attribute->pValue;
    ch_reader_init(&in, value.data, value.size);
    ch_get_nested_template(&in, &template);
    if (!ch_reader_done(&in)) {
        attribute->ulValueLen = CK_UNAVAILABLE_INFORMATION;
        return CKR_DEVICE_ERROR;
    }
    CK_ULONG size = template.attributes.count * sizeof *inner;
    if (inner != NULL && attribute->ulValueLen < size) {
        attribute->ulValueLen = CK_UNAVAILABLE_INFORMATION;
        return CKR_BUFFER_TOO_SMALL;
    }
    attribute->ulValueLen = size;
    CK_RV rv = CKR_OK;
    ch_reader_init(&in, template.attributes.wire.data, template.attributes.wire.size);
    for (uint32_t i = 0; inner != NULL && i < template.attributes.count; i++) {
        ch_get_attribute(&in, &each);
        inner[i].type = each.type;
        CK_RV one = fill_value(&inner[i], each.value);
        rv = rv == CKR_OK ? one : rv;
    }
    return rv;
}

CK_RV ch_fill_attribute(CK_ATTRIBUTE *attribute, const struct ch_attribute_result *result) {
    if (result->status == CH_ATTRIBUTE_SENSITIVE) {
        attribute->ulValueLen = CK_UNAVAILABLE_INFORMATION;
        return CKR_ATTRIBUTE_SENSITIVE;
    }
    if (result->status != CH_ATTRIBUTE_VALUE) {
        attribute->ulValueLen = CK_UNAVAILABLE_INFORMATION;
        return CKR_ATTRIBUTE_TYPE_INVALID;
    }
    return kind_of(attribute->type) == TEMPLATE ? fill_template(attribute, result->value) : fill_value(attribute, result->value);
}

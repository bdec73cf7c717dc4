/* Converts between UTF-8 and the UTF-16 of Windows. */
#ifndef CRATON_WIDE_H
#define CRATON_WIDE_H

#include <stdbool.h>
#include <windows.h>

/* Both return false if the text is malformed or does not fit. The room counts elements, with the terminating zero. */
static inline bool ch_to_wide(const char *text, wchar_t *wide, size_t room) {
    return MultiByteToWideChar(CP_UTF8, MB_ERR_INVALID_CHARS, text, -1, wide, (int)room) > 0;
}

static inline bool ch_to_utf8(const wchar_t *wide, char *text, size_t room) {
    return WideCharToMultiByte(CP_UTF8, WC_ERR_INVALID_CHARS, wide, -1, text, (int)room, NULL, NULL) > 0;
}

#endif

/* What the readers of text files share. They take UTF-8, with or without a byte order mark, and refuse UTF-16. */
#ifndef CRATON_TEXT_H
#define CRATON_TEXT_H

#include <stdbool.h>
#include <stddef.h>
#include <string.h>

#define CH_NOT_UTF8 "this is not text in UTF-8 (PowerShell writes UTF-16); save the file as UTF-8"

/* The length of the byte order mark that editors on Windows put first, or 0. */
static inline size_t ch_text_mark(const void *text, size_t size) {
    return size >= 3 && memcmp(text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
}

/* UTF-16 and UTF-32 begin with a mark of the bytes FE and FF, or have a NUL in each line break. */
static inline bool ch_text_is_wide(const void *text, size_t size) {
    return memchr(text, '\0', size) != NULL || (size >= 2 && (memcmp(text, "\xff\xfe", 2) == 0 || memcmp(text, "\xfe\xff", 2) == 0));
}

#endif

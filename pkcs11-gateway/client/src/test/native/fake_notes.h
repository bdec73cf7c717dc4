/* Lines in the notes of the fake gateway that are not requests. No message has these numbers. */
#ifndef CRATON_FAKE_NOTES_H
#define CRATON_FAKE_NOTES_H

/* A request accepts a receipt; with its sequence. */
#define NOTE_WANTS_RECEIPT 70000
/* A receipt was presented; with its version. */
#define NOTE_RECEIPT 70001

#endif

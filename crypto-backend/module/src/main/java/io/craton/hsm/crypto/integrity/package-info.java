/** The integrity test of the program files (ISO/IEC 19790, section 7.10.2). */
@NullMarked
package io.craton.hsm.crypto.integrity;

import org.jspecify.annotations.NullMarked;

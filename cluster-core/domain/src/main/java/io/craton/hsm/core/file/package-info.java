/** Reading text files, and replacing files atomically. The modules that need both share no other module. */
@NullMarked
package io.craton.hsm.core.file;

import org.jspecify.annotations.NullMarked;

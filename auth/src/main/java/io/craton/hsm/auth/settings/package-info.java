/** The replicated settings for operators: roles, sign-in providers, session limits and approval rules. */
@NullMarked
package io.craton.hsm.auth.settings;

import org.jspecify.annotations.NullMarked;

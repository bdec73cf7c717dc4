/** Assembles the engines of the Vault API, and passes each request to one of them. */
@NullMarked
package io.craton.hsm.kms.vault.adapter;

import org.jspecify.annotations.NullMarked;

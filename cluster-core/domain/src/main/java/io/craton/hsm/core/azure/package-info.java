/** What a token's leader checks and decides for the requests of the Azure Key Vault API. */
@NullMarked
package io.craton.hsm.core.azure;

import org.jspecify.annotations.NullMarked;

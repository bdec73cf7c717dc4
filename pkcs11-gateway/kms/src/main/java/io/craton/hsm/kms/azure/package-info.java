/** The APIs of Azure Key Vault and of an EKM proxy (docs/reference/azure-api.md). */
@NullMarked
package io.craton.hsm.kms.azure;

import org.jspecify.annotations.NullMarked;

/** Tests of the packages, the container image and the Helm chart. */
package io.craton.hsm.ops.packaging;

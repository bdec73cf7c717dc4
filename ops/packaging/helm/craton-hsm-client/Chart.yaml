apiVersion: v2
name: craton-hsm-client
description: Named templates that give the pods of an application the PKCS#11 library of Craton HSM
type: library
# bin/package replaces the version with the version of the project.
version: 0.0.0
keywords: [hsm, pkcs11]
annotations:
  licenses: Apache-2.0

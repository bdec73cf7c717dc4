apiVersion: v2
name: craton-hsm
description: A cluster of Craton HSM, a software HSM with a PKCS#11 interface
type: application
# bin/package replaces both versions with the version of the project.
version: 0.0.0
appVersion: 0.0.0
kubeVersion: ">=1.27.0-0"
keywords: [hsm, pkcs11]
annotations:
  licenses: Apache-2.0

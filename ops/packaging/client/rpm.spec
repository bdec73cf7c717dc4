Suggests: opensc, p11-kit

@template.ui.field(label = "Certificate request (optional)", name = "csr", type = "pem",
    hint = "With a request, the private key stays with the application. Without one, this node generates a key, and does not store it.")

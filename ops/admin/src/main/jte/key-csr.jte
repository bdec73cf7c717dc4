@import io.craton.hsm.ops.console.Frame
@param Frame frame
@param String csr
@param String back
@template.layout(frame = frame, lead = "Send this request to your certificate authority, then add the certificate to the key. The request is not stored.", actions = @`<a class="button quiet" href="${back}">Back to the key</a>`, content = @`
@template.ui.text(value = csr, what = "the request", file = "request.csr")
`)

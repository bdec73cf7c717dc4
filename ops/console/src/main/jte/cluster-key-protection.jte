@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@param Frame frame
@param boolean plain
@template.ui.dialog(frame = frame, label = plain ? "Protect the key" : "Change the protection", action = "/nodes/cluster-key/protect",
    cli = "craton-admin cluster key protect shares --share-directory shares", content = @`
  @template.ui.select(label = "Protect it with", name = "method",
      options = List.of("passphrase", "A passphrase", "tpm", "Each node's TPM, and a recovery passphrase",
          "pkcs11", "A PKCS#11 device, and a recovery passphrase"),
      hint = plain ? "Later changes need the approval of another operator." : "Another operator must approve this.")
  <p class="loss" data-when="method=passphrase">After each restart, a node is sealed until you enter the passphrase. If it is lost and all nodes stop, all
    keys are lost.</p>
  <p class="loss" data-when="method=tpm,pkcs11">Each node needs the device in its configuration. Without the device, only the passphrase opens its data.</p>
  @template.ui.passphrase()
  <p class="muted">To split the secret among several people instead, generate shares on your own machine:</p>
`)

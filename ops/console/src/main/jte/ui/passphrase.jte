<%-- A new passphrase that cannot be recovered, so it is entered twice. --%>
<div class="fields">
  @template.ui.field(label = "Passphrase", name = "passphrase", type = "password", required = true, pattern = ".{16,}", hint = "At least 16 characters.")
  @template.ui.field(label = "Repeat the passphrase", name = "passphrase-repeated", type = "password", required = true)
</div>

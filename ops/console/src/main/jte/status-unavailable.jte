@param String title
@param String detail
<div class="verdict bad" data-words="${title}">
  <span class="sign" aria-hidden="true"></span>
  <div><h2>${title}</h2><p>${detail} This page updates automatically when the node responds again.</p></div>
</div>

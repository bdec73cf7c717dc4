# The templates take their settings as arguments: see templates/_client.tpl.

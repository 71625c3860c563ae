@import io.landfall.bot.text.Texts
@param Texts texts
@param int minLength
<label>${texts.get("account.new-password")} <input type="password" name="password" autocomplete="new-password" minlength="${minLength}" required>
  <small>${texts.get("account.rule", minLength)}</small></label>
<label>${texts.get("account.again")} <input type="password" name="again" autocomplete="new-password" required></label>

@import io.landfall.bot.state.dataset.Datasets
@import io.landfall.bot.text.Texts
@import io.landfall.contract.command.Role
@import java.util.List
@param Texts texts
@param Datasets datasets
@param Role role
@param List<String> chosen
${texts.role(role)}
<small><bdi>${chosen.isEmpty() || role == Role.ADMIN ? texts.get("all-datasets") : String.join("; ", chosen.stream().map(datasets::title).toList())}</bdi></small>

package dev.tasuki.runbook.check.safety;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.link.Roles;
import java.util.Optional;

/**
 * The groups of shipped runbooks are roles: who configures nothing for them leaves them to the
 * owner of the target. In files of one's own an unknown group is a mistake.
 */
public record ConfiguredRoles(TasukiConfiguration configuration) implements Roles {
  private static final String OWNER = "@owner";
  public static final String SHIPPED = "shipped:";

  @Override
  public Optional<String> behind(String group, String file) {
    if (group.equals(OWNER)
        || !group.startsWith("@")
        || configuration.people().groups().containsKey(group)) {
      return Optional.empty();
    }
    return Optional.ofNullable(configuration.people().roles().get(group))
        .or(() -> file.startsWith(SHIPPED) ? Optional.of(OWNER) : Optional.empty());
  }
}

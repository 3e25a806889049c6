package dev.tasuki.starter.slack;

import com.slack.api.model.User;
import java.util.Optional;

/**
 * The workspace of {@code slack.team}, or the whole Enterprise Grid organization that it names. In
 * a Grid a user has one home workspace, and can be a member of others.
 */
public record SlackWorkspace(String id) {
  /** Whether a user returned by {@code users.info} belongs to this workspace. */
  public boolean has(User user) {
    return id.equals(user.getTeamId()) || hasThroughGrid(user);
  }

  /** Whether the user is a member, and is of this organization, which shares its user ids. */
  boolean has(User user, String organization) {
    return hasThroughGrid(user)
        && Optional.ofNullable(user.getEnterpriseUser().getEnterpriseId())
            .map(organization::equals)
            .orElse(true);
  }

  private boolean hasThroughGrid(User user) {
    return Optional.ofNullable(user.getEnterpriseUser())
        .filter(grid ->
            id.equals(grid.getEnterpriseId())
                || (grid.getTeams() != null && grid.getTeams().contains(id)))
        .isPresent();
  }
}

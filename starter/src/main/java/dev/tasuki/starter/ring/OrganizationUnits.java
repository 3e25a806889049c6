package dev.tasuki.starter.ring;

import dev.tasuki.protocol.activity.UnitsRequest;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;

/** Says which accounts organizational units have now. */
@FunctionalInterface
public interface OrganizationUnits {
  /** For the parts of a starter that start no ring. */
  OrganizationUnits NONE =
      (organization, _) -> {
        throw new RunbookException(
            RunbookError.TARGET_UNCONFIGURED, Text.of("units.no-worker", organization.name()));
      };

  /** Throws unless all of them could be read. */
  List<UnitsRequest.Member> members(Target organization, List<String> units);
}

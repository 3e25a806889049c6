package dev.tasuki.diagnosis;

import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/**
 * What the history of a deployment says about a cause. A snapshot does not hold it.
 *
 * @param commit the commit or sync that brought the fault; empty if none is to blame
 * @param fix the fix in Git, which takes the place of the proposed one in the text; empty for none
 * @param trace absent if it is not known whether Git can be fixed
 */
public record FaultOrigin(Text commit, Text fix, Optional<TraceFault.Output> trace) {
  public static final FaultOrigin UNKNOWN =
      new FaultOrigin(Text.EMPTY, Text.EMPTY, Optional.empty());
}

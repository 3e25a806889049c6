package dev.tasuki.runs.view.run;

import dev.tasuki.values.message.Text;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Words for the commit or bundle that a run's runbook came from. */
public final class RunbookVersion {
  private static final Pattern OF_BRANCH = Pattern.compile("([0-9a-f]{12})[0-9a-f]{28,52} of (.+)");
  private static final Pattern BUNDLE =
      Pattern.compile(
          "([0-9a-f]{12}(?=[0-9a-f]{28})|[^@]+)[0-9a-f]*@([0-9a-f]{12}) by (.+?)(?:, in (.+))?");

  private RunbookVersion() {}

  /**
   * With short commits. A form that is not known stays as it is.
   *
   * @param signed as the start record has it, which must not change
   */
  public static Text of(String signed) {
    Matcher branch = OF_BRANCH.matcher(signed);
    if (branch.matches()) {
      return Text.of("view.version.commit", branch.group(1), branch.group(2));
    }
    Matcher bundle = BUNDLE.matcher(signed);
    if (!bundle.matches()) {
      return Text.literal(signed);
    }
    Text named = Text.of("view.version.bundle", bundle.group(1), bundle.group(2), bundle.group(3));
    return bundle.group(4) == null ? named : Text.join(" · ", named, of(bundle.group(4)));
  }
}

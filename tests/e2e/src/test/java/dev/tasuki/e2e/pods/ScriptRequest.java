package dev.tasuki.e2e.pods;

import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Moment;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The requests that one script takes, in their order. */
enum ScriptRequest {
  CREATE,
  RESERVE,
  START,
  OBSERVE,
  CLEAN_UP;

  private static final Pattern STEP = Pattern.compile("tasuki-[0-9a-f]{24}");

  /**
   * Holds this request of the first script that sends it, and its repetitions.
   *
   * @param caught the scripts that other barriers hold
   */
  Barrier hold(ExecRelay relay, String runner, Moment moment, Set<String> caught) {
    Set<String> own = new HashSet<>();
    return relay.hold(
        exchange -> {
          Matcher step = STEP.matcher(exchange.line() + exchange.sent());
          if (!matches(exchange, moment)
              || !step.find()
              || exchange.line().contains("/pods/web-") != runner.equals("pod")) {
            return false;
          }
          synchronized (own) {
            if (own.isEmpty() && caught.add(step.group())) {
              own.add(step.group());
            }
            return own.contains(step.group());
          }
        },
        moment);
  }

  private boolean matches(ExecRelay.Exchange exchange, Moment moment) {
    return switch (this) {
      case CREATE -> exchange.line().startsWith("POST /apis/batch/");
      case RESERVE -> calls(exchange, "reserve", moment, "folder ");
      case START -> calls(exchange, "start", moment, "Success");
      case OBSERVE -> calls(exchange, "observe", moment, "state ended");
      case CLEAN_UP ->
          exchange.line().startsWith("DELETE ") || calls(exchange, "clean_up", moment, "Success");
    };
  }

  private static boolean calls(
      ExecRelay.Exchange exchange, String function, Moment moment, String answer) {

    return exchange.sent().contains("(" + function + ") &&")
        && (moment == Moment.BEFORE_EFFECT || exchange.answer().contains(answer));
  }
}

package dev.tasuki.activities.systems.phone;

import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.outbound.AwsSystem;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.recipient.Addressees;
import dev.tasuki.catalogue.systems.CallPhone;
import dev.tasuki.catalogue.systems.CallPhone.Input;
import dev.tasuki.catalogue.systems.CallPhone.Output;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Calls a person once, and waits for the call's end. The id of the call is noted for the probe. */
public record CallPhoneHandler(Systems systems, AwsCalls aws, Addressees people)
    implements PreparingHandler<Input, Output> {
  private static final Duration EVERY = Duration.ofSeconds(3);
  private static final int MOST_LOOKS = 80;
  private static final Pattern JAPANESE =
      Pattern.compile("[\\p{IsHiragana}\\p{IsKatakana}\\p{IsHan}]");

  /** What TwiML, SSML or a flow's template would interpret. */
  private static final Pattern MARKUP = Pattern.compile("[<>&{}\\x{FFFE}\\x{FFFF}]|\\$(?=\\.)");

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    PhoneService service = service(input, attempt);
    String number =
        people
            .person(input.person())
            .contact()
            .phone()
            .orElseThrow(() ->
                new RunbookException(
                    RunbookError.TARGET_UNCONFIGURED, Text.of("phone.no-number", input.person())));
    // Their full-width forms are read out, and interpreted by nothing.
    String message =
        MARKUP
            .matcher(OutsideText.line(input.message(), 500))
            .replaceAll(found -> fullWidth(found.group().charAt(0)));
    String language = JAPANESE.matcher(message).find() ? "ja-JP" : "en-US";
    Text line = Text.of("phone.calls", input.person());
    return Prepared.change(
        Map.of(CallPhone.NUMBER, number),
        List.of(line),
        () -> {
          // A run that an earlier release began repeats this step without a probe.
          String id =
              placed(attempt).orElseGet(() -> service.place(number, message, language, attempt));
          attempt.progress(Map.of("call", id, "token", attempt.call().token()), line);
          return SystemFailure.afterChange(() -> awaitEnd(service, id, attempt));
        });
  }

  @Override
  public ProbeAnswer probe(Input input, Attempt lost) {
    Optional<String> placed = placed(lost);
    if (placed.isPresent()) {
      String id = placed.get();
      Output end = service(input, lost).end(id, lost).orElseThrow(() -> goesOn(id));
      return new ProbeAnswer.Happened(new ActionAnswer(Json.tree(end), true));
    }
    return new ProbeAnswer.CannotTell(Text.of("phone.id-lost", input.person()));
  }

  private static Optional<String> placed(Attempt attempt) {
    Map<String, Object> noted = attempt.lastProgress();
    return Optional.ofNullable(noted.get("call"))
        .map(String::valueOf)
        .filter(_ -> attempt.call().made(String.valueOf(noted.get("token"))));
  }

  private static String fullWidth(char sign) {
    return sign < 0x7F ? Character.toString(sign + '！' - '!') : "";
  }

  private static Output awaitEnd(PhoneService service, String id, Attempt attempt) {
    for (int look = 0; look < MOST_LOOKS; look++) {
      attempt.pause(EVERY);
      Optional<Output> end = service.end(id, attempt);
      if (end.isPresent()) {
        return end.get();
      }
    }
    throw goesOn(id);
  }

  private static RunbookException goesOn(String id) {
    return new RunbookException(RunbookError.TARGET_TRANSIENT, Text.of("phone.running", id));
  }

  private PhoneService service(Input input, Attempt attempt) {
    SystemClient client =
        systems.choose(input.system(), attempt, SystemKind.CONNECT, SystemKind.TWILIO);
    NamedSystem system = client.system();
    if (system.kind() == SystemKind.CONNECT) {
      return new ConnectCalls(new AwsSystem(system, aws, "connect"));
    }
    return system.has("flow")
        ? new TwilioFlow(client, system.required("flow"))
        : new TwilioCalls(client);
  }
}

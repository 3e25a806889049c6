package dev.tasuki.activities.tests.aws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.aws.AccountAccess;
import dev.tasuki.activities.aws.ConfiguredAccounts;
import dev.tasuki.activities.aws.call.AwsAccess;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.activity.CountedTargets;
import dev.tasuki.sandbox.aws.FakeAws;
import dev.tasuki.sandbox.aws.FakeAwsSetup;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Effect;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;

/**
 * The fake before moto, set up anew for each row. moto forgets nothing, so each time "shop" gets
 * another name.
 */
final class RehearsedAccount implements AutoCloseable {
  private static final Pattern MADE = Pattern.compile("<(\\w+)(/[\\w/]+)>");
  private static final AtomicInteger NAMES = new AtomicInteger();

  private final FakeAws aws = FakeAwsSetup.beforeMoto();
  private String shop = "shop";
  private final SdkCalls calls =
      new SdkCalls((_, _, _, _) ->
          new AwsAccess.AwsGrant(
              shop,
              FakeAwsSetup.REGION,
              Optional.of(URI.create(aws.url())),
              AwsBasicCredentials.create("test", "test")));
  private Instant then = Instant.EPOCH;
  private int earlierEffects;
  private Map<String, String> original = Map.of();

  private final ConfiguredAccounts accounts;
  private final SdkCalls limits;
  private boolean guarded;

  RehearsedAccount(Path folder) throws IOException {
    String text =
        """
        accounts:
          test:
            id: "123456789012"
            regions: [%s]
            endpoint: "%s"
            access-key-id: env:KEY
            secret-access-key: env:KEY
            read: { role: "arn:aws:iam::123456789012:role/tasuki-read" }
            change: { role: "arn:aws:iam::123456789012:role/tasuki-change" }
            protected-tags: { protected: "true" }
            ssm-documents: [Tasuki-PruneImages]
            ssm-automations: [Acme-*]
        """
            .formatted(FakeAwsSetup.REGION, aws.url());
    TasukiConfiguration configuration =
        ConfigurationReader.read(
                Files.writeString(folder.resolve("tasuki.yml"), text), new TreeMap<>())
            .configuration()
            .orElseThrow();
    accounts = new ConfiguredAccounts(configuration.accounts(), _ -> "test");
    limits = new SdkCalls(new AccountAccess(accounts, List.of(), CountedTargets.NONE::totals));
  }

  AwsCalls calls() {
    return guarded ? limits : calls;
  }

  /** Until the next row begins, requests go through roles and limits, as a worker's do. */
  void guard() {
    // For these moto would load every service, and walk all that it has.
    aws.play("answers: [{ operation: 'resourcegroupstaggingapi:GetResources', answer: {} }]");
    guarded = true;
  }

  /** The step of a row, with everything as it is before that step. */
  InterruptedStep begin(ActionRow row) {
    ActionRow forward = row.forward();
    aws.reset();
    guarded = false;
    shop = "typed" + NAMES.incrementAndGet();
    aws.play(
        ResourceText.of(
                ActionRow.class,
                "/dev/tasuki/sandbox/aws/scenarios/" + forward.text("scenario") + ".yaml")
            .replace("shop", shop));
    if (forward.has("later")) {
      // S3 keeps times to the second.
      then = Instant.now();
      assertThat(
              Await.until(
                  Duration.ofSeconds(5),
                  () -> Instant.now().getEpochSecond() > then.getEpochSecond()))
          .isTrue();
      play(Map.of("setup", Tree.list(forward.keys(), "later")));
    }
    InterruptedStep step =
        new InterruptedStep(this, forward.text("action"), filled(forward.map("with")));
    original = state(row, step);
    if (row.has("undoes")) {
      step.act();
      step = step.undo().orElseThrow();
    }
    earlierEffects = aws.effects().effects().size();
    return step;
  }

  void play(Map<String, ?> scenario) {
    aws.play(Json.write(filled(scenario)));
  }

  /** Holds back the answer to the next request of this operation. */
  Barrier holdAnswer(String action) {
    return aws.hold(request -> request.action().equals(action), Moment.AFTER_EFFECT);
  }

  long requests(String action) {
    return aws.requests().stream().filter(request -> request.action().equals(action)).count();
  }

  void alter(Map<String, Object> answers) {
    answers.forEach((operation, set) ->
        play(
            Map.of(
                "faults",
                List.of(Map.of("operation", operation, "fault", "altered", "set", set)))));
  }

  SortedMap<String, Object> filled(Map<String, ?> written) {
    String text =
        MADE.matcher(Json.write(written).replace("shop", shop).replace("<then>", then.toString()))
            .replaceAll(made -> aws.resource("made/" + made.group(1)).at(made.group(2)).asText());
    return Json.tree(Json.read(text, Object.class));
  }

  /** The operations that took effect since the row began. */
  List<String> effects() {
    return aws.effects().effects().stream()
        .skip(earlierEffects)
        .map(Effect::verb)
        .filter(verb -> !verb.equals("AssumeRole"))
        .toList();
  }

  /** The state before anything ran. */
  Map<String, String> original() {
    return original;
  }

  Map<String, String> state(ActionRow row, Attempt reader) {
    Map<String, String> state = new TreeMap<>();
    for (Map<String, Object> read : reads(row)) {
      String[] name = Tree.text(read, "read").split(":", -1);
      AwsAnswer answer = calls.read(reader, AwsCall.of(name[0], name[1], Tree.map(read, "with")));
      Tree.map(read, "is")
          .keySet()
          .forEach(path ->
              state.put(
                  path, answer.texts(path).stream().sorted().collect(Collectors.joining(" "))));
    }
    return state;
  }

  Map<String, ?> wanted(ActionRow row) {
    Map<String, Object> state = new TreeMap<>();
    reads(row).forEach(read -> state.putAll(Tree.map(read, "is")));
    return row.has("undoes") ? original : state;
  }

  private List<SortedMap<String, Object>> reads(ActionRow row) {
    return Tree.maps(filled(row.forward().keys()), "state");
  }

  @Override
  public void close() {
    calls.close();
    limits.close();
    accounts.close();
    aws.close();
  }
}

package dev.tasuki.starter.identity;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.protocol.api.login.SignInLink;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.SignedAs;
import dev.tasuki.starter.run.TemporalFailures;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionDescription;
import io.temporal.client.WorkflowOptions;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The one-time links of {@code tasuki open}. Each is a workflow that no worker serves, so that all
 * starters agree on it: Temporal ends it when it expires, and lets only one starter terminate it.
 * Temporal sees only the digest of a link's secret.
 */
@Singleton
public final class SignInLinks {
  public static final String PATH = ConsoleLinks.ROOT + "/open";
  private static final String TYPE = "tasuki-sign-in-link";
  private static final String MEMO = "grant";
  private static final Duration LIFE = Duration.ofMinutes(10);

  private final TasukiConfiguration configuration;
  private final WorkflowClient client;
  private final Identities identities;
  private final ConsoleSessions sessions;
  private final Signer signer;
  private final Clock clock;

  @SignedAs("SignInLinkText")
  record GrantText(String json) {}

  record Grant(String workflowId, Credential credential, Instant expires) {}

  SignInLinks(
      TasukiConfiguration configuration,
      WorkflowClient client,
      Identities identities,
      ConsoleSessions sessions,
      Signer signer,
      Clock clock) {
    this.configuration = configuration;
    this.client = client;
    this.identities = identities;
    this.sessions = sessions;
    this.signer = signer;
    this.clock = clock;
  }

  /**
   * A link for the member whose bearer token this is.
   *
   * @throws RunbookException {@code USAGE_WRONG} while the console is off
   */
  public SignInLink make(String bearer) {
    String origin =
        configuration
            .console()
            .orElseThrow(
                () -> new RunbookException(RunbookError.USAGE_WRONG, Text.of("console.off")))
            .origin();
    String secret = ConsoleSessions.unguessable();
    Grant grant =
        new Grant(idOf(secret), identities.credential(bearer), clock.instant().plus(LIFE));
    String json = Json.write(grant);
    WorkflowOptions options =
        WorkflowOptions.newBuilder()
            .setWorkflowId(grant.workflowId())
            .setTaskQueue(TYPE)
            .setWorkflowExecutionTimeout(LIFE)
            .setMemo(Map.of(MEMO, SignedTexts.write(json, signer.sign(new GrantText(json)))))
            .build();
    try {
      client.newUntypedWorkflowStub(TYPE, options).start();
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, grant.workflowId());
    }
    return new SignInLink(
        origin + PATH + "?code=" + secret, grant.credential().member(), grant.expires());
  }

  /** Whom the link would sign in; it stays usable. Throws as {@link #use} does. */
  public String member(String secret) {
    return grant(secret).credential().member();
  }

  /**
   * Uses the link up.
   *
   * @throws RunbookException {@code UNAUTHENTICATED}, {@code TEMPORAL_UNREACHABLE}
   */
  public ConsoleSessions.Begun use(String secret) {
    Grant grant = grant(secret);
    try {
      client.newUntypedWorkflowStub(grant.workflowId()).terminate("used to sign in");
    } catch (RuntimeException e) {
      throw failure(e, grant.workflowId());
    }
    return sessions.begin(grant.credential());
  }

  private Grant grant(String secret) {
    String id = idOf(secret);
    WorkflowExecutionDescription found;
    try {
      found = client.newUntypedWorkflowStub(id).describe();
    } catch (RuntimeException e) {
      throw failure(e, id);
    }
    Instant now = clock.instant();
    return Optional.ofNullable(found.<String>getMemo(MEMO, String.class, String.class))
        .filter(_ -> found.getStatus() == WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING)
        .flatMap(word -> SignedTexts.read(word, GrantText::new, configuration.keys().verifier()))
        .map(text -> Json.read(text.json(), Grant.class))
        .filter(grant -> grant.workflowId().equals(id) && now.isBefore(grant.expires()))
        .filter(grant -> grant.credential().holds(configuration, now))
        .orElseThrow(SignInLinks::spent);
  }

  private static RunbookException failure(RuntimeException cause, String id) {
    RunbookException failure = TemporalFailures.ofServer(cause, id);
    return failure.error() == RunbookError.RUN_UNKNOWN ? spent() : failure;
  }

  private static RunbookException spent() {
    return new RunbookException(RunbookError.UNAUTHENTICATED, Text.of("console.link-spent"));
  }

  private static String idOf(String secret) {
    return TYPE + "-" + Json.digestOfText(secret).substring("sha256:".length());
  }
}

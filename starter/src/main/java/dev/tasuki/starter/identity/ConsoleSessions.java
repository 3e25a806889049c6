package dev.tasuki.starter.identity;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.SignedAs;
import dev.tasuki.values.json.Json;
import jakarta.inject.Singleton;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Sessions of the console, as signed cookies: every starter can check one, and only one that was
 * ended early is remembered. Each request is judged by the configuration of that moment. The API
 * does not accept them.
 */
@Singleton
public final class ConsoleSessions {
  private static final SecureRandom RANDOM = new SecureRandom();

  private final TasukiConfiguration configuration;
  private final Signer signer;
  private final Verifier verifier;
  private final Journal journal;
  private final EndedSessions ended;
  private final Clock clock;

  /** Text, so that nothing is parsed before its signature is checked. */
  @SignedAs("ConsoleSessionText")
  record SessionText(String json) {}

  record Content(Credential credential, Instant expires, String formToken) {}

  /**
   * A signed-in member.
   *
   * @param formToken what each of this session's forms has to carry
   */
  public record Session(Person person, String formToken) {}

  /** The value of a new session's cookie, and for how long it counts at most. */
  public record Begun(String cookie, Duration lasts) {}

  ConsoleSessions(
      TasukiConfiguration configuration,
      Signer signer,
      Journal journal,
      EndedSessions ended,
      Clock clock) {
    this.ended = ended;
    this.configuration = configuration;
    this.signer = signer;
    this.verifier = configuration.keys().verifier();
    this.journal = journal;
    this.clock = clock;
  }

  /**
   * Empty once it has expired or was ended, or the member or the member's token has left the file.
   */
  public Optional<Session> read(String cookie) {
    Instant now = clock.instant();
    return SignedTexts.read(cookie, SessionText::new, verifier)
        .map(text -> Json.read(text.json(), Content.class))
        .filter(it -> now.isBefore(it.expires()) && it.credential().holds(configuration, now))
        .filter(it -> !ended.has(it.formToken()))
        .map(it -> new Session(person(it.credential().member(), now), it.formToken()));
  }

  /**
   * Ends a session, also for every copy of its cookie.
   *
   * @throws RunbookException {@code TEMPORAL_UNREACHABLE}
   */
  public void end(String cookie) {
    SignedTexts.read(cookie, SessionText::new, verifier)
        .map(text -> Json.read(text.json(), Content.class))
        .ifPresent(it ->
            ended.add(
                it.formToken(),
                Duration.between(clock.instant(), it.expires()).abs().plusMinutes(1)));
  }

  Begun begin(Credential credential) {
    Instant now = clock.instant();
    Instant expires = credential.since().plus(configuration.api().session());
    journal.keep(
        JournalEntry.of(
            "session", now, credential.member(), "console", Map.of("expires", expires.toString())));
    String json = Json.write(new Content(credential, expires, unguessable()));
    return new Begun(
        SignedTexts.write(json, signer.sign(new SessionText(json))),
        Duration.between(now, expires));
  }

  /** 43 characters that may stand in a URL. */
  static String unguessable() {
    byte[] bytes = new byte[32];
    RANDOM.nextBytes(bytes);
    return SignedTexts.encoded(bytes);
  }

  private Person person(String name, Instant now) {
    return new Person(name, configuration.people().groupsOf(name, now));
  }
}

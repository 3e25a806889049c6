package dev.tasuki.activities.notice;

import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.recipient.Addressees;
import dev.tasuki.activities.recipient.Audience;
import dev.tasuki.catalogue.systems.CallPhone;
import dev.tasuki.catalogue.systems.SendMail;
import dev.tasuki.configuration.policy.Member;
import dev.tasuki.protocol.incident.IncidentDelivery;
import dev.tasuki.protocol.incident.IncidentTold;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Mails and phones users, each in their language. */
record PersonalNotices(Addressees people, HandlerList handlers, NoticeTexts texts) {
  /**
   * After this many attempts, the delivery is abandoned and logged. An unanswered page is repeated
   * anyway.
   */
  private static final int ATTEMPTS = 5;

  private static final int MOST_CALLS = 10;
  private static final String ACKNOWLEDGED = "acknowledged";
  private static final String ANSWERED = "answered";
  private static final String UNANSWERED = "unanswered";

  /** One mail for each person: a server that refuses one address takes the mail for nobody. */
  IncidentTold mail(IncidentDelivery delivery, Attempt attempt) {
    Deliveries deliveries = new Deliveries(attempt, ATTEMPTS);
    List<Member> members =
        having(
            delivery,
            deliveries,
            member -> member.contact().mail(),
            name -> Text.of("notice.no-mail", name));
    for (Member member : members) {
      List<String> to = List.of(member.name());
      Locale language = language(member);
      SendMail.Input mail =
          new SendMail.Input(
              to, texts.subject(delivery, language), texts.body(delivery, language), "");
      deliveries
          .once(member.name(), to, handlers.of(SendMail.CONTRACT), mail, SendMail.Output::messageId)
          .ifPresent(_ -> deliveries.reach(member.name()));
    }
    return deliveries.told();
  }

  /** All phones ring at once: one call may take minutes. */
  IncidentTold phone(IncidentDelivery delivery, Attempt attempt) {
    Deliveries deliveries = new Deliveries(attempt, ATTEMPTS);
    List<Member> members =
        having(
            delivery,
            deliveries,
            member -> member.contact().phone(),
            name -> Text.of("notice.no-phone", name));
    members.stream()
        .skip(MOST_CALLS)
        .forEach(member -> deliveries.miss(Text.of("notice.too-many", member.name(), MOST_CALLS)));
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      members.stream()
          .limit(MOST_CALLS)
          .map(member ->
              CompletableFuture.runAsync(() -> ring(delivery, member, deliveries), threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
    return deliveries.told();
  }

  private void ring(IncidentDelivery delivery, Member member, Deliveries deliveries) {
    String name = member.name();
    CallPhone.Input call = new CallPhone.Input(name, texts.spoken(delivery, language(member)), "");
    Optional<String> end =
        deliveries.once(
            name, List.of(name), handlers.of(CallPhone.CONTRACT), call, PersonalNotices::word);
    if (end.equals(Optional.of(UNANSWERED))) {
      deliveries.miss(Text.of("notice.unanswered", name));
    } else if (end.isPresent()) {
      deliveries.reach(name);
      if (end.get().equals(ACKNOWLEDGED)) {
        deliveries.acknowledge(name);
      }
    }
  }

  private static String word(CallPhone.Output end) {
    if (end.acknowledged()) {
      return ACKNOWLEDGED;
    }
    return end.answered() ? ANSWERED : UNANSWERED;
  }

  /** Those who have an address; the others are missed. */
  private List<Member> having(
      IncidentDelivery delivery,
      Deliveries deliveries,
      Function<Member, Optional<String>> address,
      Function<String, Text> lacking) {
    Audience audience = Audience.of(delivery.notice().to(), delivery.view(), people);
    audience.missed().forEach(deliveries::miss);
    audience.members().stream()
        .filter(member -> address.apply(member).isEmpty())
        .forEach(member -> deliveries.miss(lacking.apply(member.name())));
    return audience.members().stream().filter(member -> address.apply(member).isPresent()).toList();
  }

  private Locale language(Member member) {
    return people.readsJapanese(member) ? Locale.JAPANESE : Locale.ENGLISH;
  }
}

package dev.tasuki.activities.systems.mail;

import com.google.common.collect.Lists;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.outbound.AwsSystem;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.recipient.Addressees;
import dev.tasuki.catalogue.systems.SendMail;
import dev.tasuki.catalogue.systems.SendMail.Input;
import dev.tasuki.catalogue.systems.SendMail.Output;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.policy.Member;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Sends one mail to members of tasuki.yml, and to addresses in the domains that it allows. */
public record SendMailHandler(Systems systems, AwsCalls aws, Addressees people)
    implements PreparingHandler<Input, Output> {
  /** SES refuses a message with more recipients. */
  private static final int SES_RECIPIENTS = 50;

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    SystemClient client = systems.choose(input.system(), attempt, SystemKind.SMTP, SystemKind.SES);
    List<Member> members =
        people.of(
            input.to().stream().filter(to -> to.indexOf('@') <= 0).toList(),
            attempt.call().target());
    List<String> recipients =
        Stream.concat(
                members.stream().flatMap(member -> member.contact().mail().stream()),
                input.to().stream()
                    .filter(to -> to.indexOf('@') > 0)
                    .map(to -> allowed(to, client.system())))
            .distinct()
            .sorted()
            .toList();
    if (recipients.isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED,
          Text.of("mail.no-address", String.join(", ", input.to())));
    }
    List<String> without =
        members.stream()
            .filter(member -> member.contact().mail().isEmpty())
            .map(Member::name)
            .limit(100)
            .toList();
    int most = client.system().kind() == SystemKind.SES ? SES_RECIPIENTS : recipients.size();
    List<PlainMail> mails =
        Lists.partition(recipients, most).stream()
            .map(to -> PlainMail.of(client.system().required("from"), to, input, attempt.call()))
            .toList();
    return Prepared.change(
        Map.of(SendMail.RECIPIENTS, recipients),
        List.of(Text.of("mail.sends", ShortText.of(String.join(", ", recipients), 1_000))),
        () -> new Output(client.inTurn(() -> sendAll(client, mails, attempt)), without));
  }

  /** Gives the id of the first. */
  private String sendAll(SystemClient client, List<PlainMail> mails, Attempt attempt) {
    String id = send(client, mails.getFirst(), attempt);
    List<String> all = mails.stream().flatMap(mail -> mail.to().stream()).toList();
    for (PlainMail next : mails.subList(1, mails.size())) {
      try {
        SystemFailure.afterChange(() -> send(client, next, attempt));
      } catch (SystemFailure e) {
        int sent = all.indexOf(next.to().getFirst());
        throw new SystemFailure(
            new TargetFailure.Unanswered(
                Text.of("mail.partly", sent, all.size(), all.get(sent - 1), e.how().text())));
      }
    }
    return id;
  }

  private String send(SystemClient client, PlainMail mail, Attempt attempt) {
    NamedSystem system = client.system();
    if (system.kind() == SystemKind.SMTP) {
      return new SmtpRelay(client, systems.guard()).send(mail, attempt);
    }
    Map<String, Object> request =
        Map.of(
            "fromEmailAddress",
            mail.from(),
            "destination",
            Map.of("toAddresses", mail.to()),
            "content",
            Map.of("raw", Map.of("data", Base64.getEncoder().encodeToString(mail.bytes()))));
    String id =
        new AwsSystem(system, aws, "sesv2").change(attempt, "SendEmail", request).id("/messageId");
    // SES replaces the Message-ID with its own.
    String region = system.required("region");
    return "<%s@%s.amazonses.com>".formatted(id, region.equals("us-east-1") ? "email" : region);
  }

  private static String allowed(String address, NamedSystem system) {
    if (!address.matches(ValueForms.MAIL_ADDRESS)
        || !system.namesIn("domains").contains(PlainMail.domainOf(address))) {
      throw new RunbookException(
          RunbookError.ADDRESS_REFUSED,
          Text.of("mail.bad-address", OutsideText.line(address, 250), system.name()));
    }
    return address;
  }
}

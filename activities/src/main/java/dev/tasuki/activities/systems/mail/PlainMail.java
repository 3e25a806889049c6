package dev.tasuki.activities.systems.mail;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.systems.SendMail;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Properties;

/**
 * One mail of plain text.
 *
 * @param key the same when a step sends the same mail again, also after a person's {@code retry}
 */
record PlainMail(String from, List<String> to, String subject, String body, String key) {
  static PlainMail of(String from, List<String> to, SendMail.Input input, ActionCall call) {
    // A reader would decode "=?" as the beginning of an encoded word.
    String subject = OutsideText.line(input.subject(), 250).replace("=?", "= ?");
    String body = OutsideText.lines(input.body(), 20_000).replace("\n", "\r\n");
    String digest = Json.digest(List.of(call.run().firstRunId(), call.step(), to, subject, body));
    return new PlainMail(
        from, to, subject, body, "tasuki-" + digest.substring(digest.length() - 40));
  }

  static String domainOf(String address) {
    return address.substring(address.indexOf('@') + 1).toLowerCase(Locale.ROOT);
  }

  String messageId() {
    return "<" + key + "@" + domainOf(from) + ">";
  }

  MimeMessage mime() {
    MimeMessage message =
        new MimeMessage(Session.getInstance(new Properties())) {
          @Override
          protected void updateMessageID() throws MessagingException {
            setHeader("Message-ID", messageId());
          }
        };
    try {
      message.setFrom(from);
      message.setRecipients(Message.RecipientType.TO, String.join(",", to));
      message.setSubject(subject, "UTF-8");
      message.setText(body, "UTF-8");
      message.setHeader("X-Runbook-Key", key);
      message.setHeader("Auto-Submitted", "auto-generated");
      message.saveChanges();
      return message;
    } catch (MessagingException e) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID, Text.of("mail.unwritable", CauseText.message(e)), e);
    }
  }

  byte[] bytes() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      mime().writeTo(out);
    } catch (IOException | MessagingException e) {
      throw new IllegalStateException(e);
    }
    return out.toByteArray();
  }
}

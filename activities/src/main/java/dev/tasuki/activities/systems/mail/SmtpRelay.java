package dev.tasuki.activities.systems.mail;

import com.google.common.base.Throwables;
import dev.tasuki.activities.dispatch.AuditIds;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.AddressGuard;
import dev.tasuki.activities.outbound.BoundedSockets;
import dev.tasuki.activities.outbound.KnownSecrets;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.configuration.outbound.Authorities;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Authenticator;
import jakarta.mail.MessagingException;
import jakarta.mail.PasswordAuthentication;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import javax.net.ssl.X509TrustManager;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/** Hands one mail to an SMTP server, once: for all of its recipients, or for none. */
public final class SmtpRelay {
  private final NamedSystem system;
  private final AddressGuard guard;
  private final Duration limit;
  private final String user;
  private final String password;
  private final X509TrustManager trust;

  private enum Stage {
    CONNECTING,
    SENDING,
    ACCEPTED
  }

  public SmtpRelay(SystemClient client, AddressGuard guard) {
    this.system = client.system();
    this.guard = guard;
    this.limit = client.limit();
    this.user = system.setting("user").orElse("");
    this.password = user.isEmpty() ? "" : client.secret("password");
    this.trust = guard.outbound().trust(system.setting("certificate-authority").map(Path::of));
  }

  /** Gives the Message-ID. */
  String send(PlainMail mail, Attempt attempt) {
    MimeMessage message = mail.mime();
    Stage stage = Stage.CONNECTING;
    try (Socket plain = open();
        SMTPTransport transport = logIn(plain)) {
      attempt.fence();
      stage = Stage.SENDING;
      transport.sendMessage(message, message.getAllRecipients());
      stage = Stage.ACCEPTED;
    } catch (IOException | MessagingException e) {
      switch (stage) {
        case CONNECTING -> throw new SystemFailure(notConnected(e));
        case SENDING -> throw new SystemFailure(notAccepted(e, mail));
        case ACCEPTED -> {
          // Only the goodbye failed.
        }
      }
    }
    return mail.messageId();
  }

  /** Connects and logs in, and sends no mail. */
  public void check() {
    try (Socket plain = open()) {
      logIn(plain).close();
    } catch (IOException | MessagingException e) {
      throw new SystemFailure(notConnected(e));
    }
  }

  private Socket open() throws IOException {
    return new BoundedSockets(
            guard, system.required("host"), Integer.parseInt(system.required("port")), limit)
        .open();
  }

  private SMTPTransport logIn(Socket plain) throws IOException, MessagingException {
    SMTPTransport transport = new SMTPTransport(session(), null);
    transport.connect(
        system.required("tls").equals("implicit")
            ? Authorities.secure(plain, system.required("host"), trust)
            : plain);
    return transport;
  }

  private Session session() {
    Properties settings = new Properties();
    settings.putAll(
        Map.of(
            "mail.smtp.localhost", PlainMail.domainOf(system.required("from")),
            "mail.smtp.auth", Boolean.toString(!user.isEmpty()),
            "mail.smtp.quitwait", "false",
            "mail.smtp.starttls.required",
                Boolean.toString(system.required("tls").equals("starttls")),
            "mail.smtp.ssl.checkserveridentity", "true",
            "mail.smtp.ssl.socketFactory", Authorities.sockets(trust)));
    return Session.getInstance(
        settings,
        new Authenticator() {
          @Override
          protected PasswordAuthentication getPasswordAuthentication() {
            return new PasswordAuthentication(user, password);
          }
        });
  }

  private TargetFailure notConnected(Exception failure) {
    // What a server says to a login may repeat it, so it is not quoted.
    return failure instanceof AuthenticationFailedException
            && String.valueOf(failure.getMessage()).startsWith("5")
        ? new TargetFailure.Refused(
            RunbookError.TARGET_DENIED, Text.of("smtp.denied", system.name()), Optional.empty())
        : new TargetFailure.Unsent(
            Text.of("smtp.unreachable", system.name(), said(Throwables.getRootCause(failure))));
  }

  private TargetFailure notAccepted(Exception failure, PlainMail mail) {
    List<Throwable> refusals =
        Throwables.getCausalChain(failure).stream()
            .filter(it -> code(it) >= 400 && code(it) < 600)
            .toList();
    if (!refusals.isEmpty()) {
      AuditIds.refused();
      return new TargetFailure.Refused(
          refusals.stream().allMatch(it -> code(it) < 500)
              ? RunbookError.TARGET_TRANSIENT
              : RunbookError.TARGET_INVALID,
          Text.of(
              "smtp.rejected",
              system.name(),
              refusals.stream().map(this::said).distinct().collect(Collectors.joining(", "))),
          Optional.empty());
    }
    return new TargetFailure.Unanswered(
        Text.of("smtp.unanswered", system.name(), mail.messageId()));
  }

  private static int code(Throwable cause) {
    return switch (cause) {
      case SMTPSendFailedException refused -> refused.getReturnCode();
      case SMTPAddressFailedException refused -> refused.getReturnCode();
      case Throwable _ -> 0;
    };
  }

  private String said(Throwable cause) {
    KnownSecrets secrets =
        new KnownSecrets(
            password.isEmpty()
                ? List.of()
                : List.of(
                    password, "\0" + user + "\0" + password, user + "\0" + user + "\0" + password));
    return OutsideText.line(
        secrets.removedFrom(
            Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName())),
        300);
  }
}

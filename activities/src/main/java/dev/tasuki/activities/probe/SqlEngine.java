package dev.tasuki.activities.probe;

import dev.tasuki.activities.outbound.BoundedSockets;
import dev.tasuki.configuration.outbound.Authorities;
import dev.tasuki.configuration.systems.ProbeSettings.AllowedHosts;
import dev.tasuki.configuration.systems.ProbeSettings.DatabaseTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;

/** The driver settings and session limits of each database engine. */
enum SqlEngine {
  POSTGRES,
  MYSQL,
  SQLSERVER;

  private static final String SOCKETS = BoundedSockets.class.getName();

  /** Adds the driver's settings to user and password, and connects. */
  Connection connect(
      String server,
      String database,
      AllowedHosts allowed,
      Properties settings,
      BoundedSockets sockets)
      throws SQLException, IOException {
    return switch (this) {
      case POSTGRES ->
          sockets.connect(
              "jdbc:postgresql://" + server + "/" + database, postgres(allowed, settings));
      case MYSQL ->
          sockets.connect("jdbc:mariadb://" + server + "/" + database, mysql(allowed, settings));
      case SQLSERVER ->
          sqlServer(
              "jdbc:sqlserver://" + server + ";databaseName=" + database,
              allowed,
              settings,
              sockets);
    };
  }

  /**
   * Has the server end a statement that takes too long, since it may not notice a closed socket.
   */
  void limit(Statement statement, Duration left) throws SQLException {
    long millis = Math.max(1, left.toMillis() * 4 / 5);
    statement.execute(
        switch (this) {
          case POSTGRES -> "set local statement_timeout=" + millis;
          case MYSQL ->
              statement
                      .getConnection()
                      .getMetaData()
                      .getDatabaseProductVersion()
                      .contains("MariaDB")
                  ? "set max_statement_time=" + millis / 1000.0
                  : "set max_execution_time=" + millis;
          case SQLSERVER -> "set lock_timeout " + millis;
        });
  }

  void beginReading(Statement statement) throws SQLException {
    switch (this) {
      case POSTGRES -> statement.execute("set transaction read only");
      case MYSQL -> statement.execute("start transaction read only");
      case SQLSERVER -> {}
    }
  }

  private static Properties postgres(AllowedHosts allowed, Properties settings) {
    settings.putAll(
        Map.of(
            "socketFactory",
            SOCKETS,
            "ApplicationName",
            "tasuki-probe",
            "maxResultBuffer",
            "2M",
            "gssEncMode",
            "disable"));
    settings.setProperty(
        "sslmode",
        switch (allowed.databaseTls()) {
          case VERIFY -> "verify-full";
          case ENCRYPT -> "require";
          case NONE -> "disable";
        });
    if (allowed.databaseTls() == DatabaseTls.VERIFY) {
      allowed
          .certificateAuthority()
          .ifPresentOrElse(
              file -> settings.setProperty("sslrootcert", file.toString()),
              () -> settings.setProperty("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory"));
    }
    return settings;
  }

  private static Properties mysql(AllowedHosts allowed, Properties settings) {
    // A server must neither ask for files of the worker nor send it elsewhere.
    settings.putAll(
        Map.of(
            "socketFactory",
            SOCKETS,
            "allowLocalInfile",
            "false",
            "permitRedirect",
            "false",
            "allowPublicKeyRetrieval",
            "true"));
    settings.setProperty(
        "sslMode",
        switch (allowed.databaseTls()) {
          case VERIFY -> "verify-full";
          case ENCRYPT -> "trust";
          case NONE -> "disable";
        });
    // A procedure may return no rows at all.
    settings.setProperty("permitNoResults", "true");
    // Without these, the driver would begin to log in before it refuses an unknown certificate.
    settings.setProperty("deferCertificateValidation", "false");
    settings.setProperty("serverSslCert", Authorities.pem(allowed.certificateAuthority()));
    return settings;
  }

  private static Connection sqlServer(
      String url, AllowedHosts allowed, Properties settings, BoundedSockets sockets)
      throws SQLException, IOException {
    settings.putAll(
        Map.of(
            "socketFactoryClass",
            SOCKETS,
            "transparentNetworkIPResolution",
            "false",
            "connectRetryCount",
            "0",
            "loginTimeout",
            Long.toString(Math.max(1, sockets.left().toSeconds())),
            "encrypt",
            Boolean.toString(allowed.databaseTls() != DatabaseTls.NONE),
            "trustServerCertificate",
            Boolean.toString(allowed.databaseTls() != DatabaseTls.VERIFY)));
    if (allowed.certificateAuthority().isEmpty()) {
      return sockets.connect(url, settings);
    }
    // This driver reads authorities from a key store only.
    Path store = Files.createTempFile("tasuki-authorities", ".jks");
    try {
      Authorities.write(allowed.certificateAuthority().get(), store);
      settings.setProperty("trustStore", store.toString());
      return sockets.connect(url, settings);
    } finally {
      Files.delete(store);
    }
  }
}

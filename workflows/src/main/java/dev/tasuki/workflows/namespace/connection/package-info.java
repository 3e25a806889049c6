/**
 * The gRPC connection to Temporal: TLS, credentials and proxy. Start at {@link
 * dev.tasuki.workflows.namespace.connection.TemporalConnection}.
 */
@NullMarked
package dev.tasuki.workflows.namespace.connection;

import org.jspecify.annotations.NullMarked;

/** Temporal behind TLS and credentials, and the payload store in S3. */
@NullMarked
package dev.tasuki.e2e.temporal;

import org.jspecify.annotations.NullMarked;

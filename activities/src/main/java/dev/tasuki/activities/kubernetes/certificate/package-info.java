/**
 * Parses PKCS #10 certificate requests. They are untrusted: no input makes the parser throw, and
 * all content is treated as plain text.
 *
 * <p>Start at {@link dev.tasuki.activities.kubernetes.certificate.CertificateRequest}. This package
 * does not depend on Kubernetes, sign anything or register a security provider.
 */
@NullMarked
package dev.tasuki.activities.kubernetes.certificate;

import org.jspecify.annotations.NullMarked;

package io.gavel.factor;

import io.gavel.http.ApiException;

/** The body of a request. Each step reads the fields that it needs. */
record FactorRequest(String id, String label, String challenge, String code, Passkey passkey)
{
    /** What the browser got from the authenticator, each in Base64 for URLs. */
    record Passkey(
        String id, String clientDataJSON, String attestationObject, String authenticatorData, String signature)
    {
    }

    /** Without the spaces and hyphens by which apps and lists group a code. */
    String plainCode()
    {
        ApiException.check(code != null, "expected a code or a passkey");
        return code.replaceAll("[\\s\\h-]", "");
    }

    String checkedLabel()
    {
        ApiException.check(label != null && label.strip().matches("\\P{C}{1,40}"),
            "label: expected a name of 1 to 40 characters");
        return label.strip();
    }
}

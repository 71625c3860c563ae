package io.landfall.format.xlsx;

/** A part is not written as the scanners expect. The general parser decides whether it is valid. */
final class UnusualXmlException extends Exception {

    private static final long serialVersionUID = 1L;

    static void unless(boolean isUsual) throws UnusualXmlException {
        if (!isUsual) {
            throw new UnusualXmlException();
        }
    }
}

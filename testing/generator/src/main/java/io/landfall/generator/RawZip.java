package io.landfall.generator;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/** Writes zips byte by byte, so that tests can create invalid ones. */
final class RawZip {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final List<Member> members = new ArrayList<>();
    private int count = -1;
    private int offset = -1;
    private int disk;

    /** A member's entry in the directory. */
    static final class Member {
        byte[] name = new byte[0];
        int flags;
        int method = 8;
        int crc;
        int packed;
        int size;
        int offset;
        byte[] extra = new byte[0];

        Member named(String text) {
            name = text.getBytes(StandardCharsets.UTF_8);
            return this;
        }
    }

    /** Adds a deflated file; what is returned may be changed, and changes what the directory says. */
    Member add(String name, byte[] content) {
        Deflater deflater = new Deflater(9, true);
        deflater.setInput(content);
        deflater.finish();
        ByteArrayOutputStream deflated = new ByteArrayOutputStream();
        byte[] block = new byte[1 << 16];
        while (!deflater.finished()) {
            deflated.write(block, 0, deflater.deflate(block));
        }
        deflater.end();
        Member member = new Member().named(name);
        member.offset = out.size();
        member.packed = deflated.size();
        member.size = content.length;
        CRC32 crc = new CRC32();
        crc.update(content);
        member.crc = (int) crc.getValue();
        members.add(member);
        put(out, "4222444422", 0x04034B50, 20, 0, 8, 0, member.crc, member.packed, member.size, member.name.length, 0);
        out.writeBytes(member.name);
        out.writeBytes(deflated.toByteArray());
        return member;
    }

    /** Names a member once more. */
    Member again(Member other, String name) {
        Member member = new Member().named(name);
        member.offset = other.offset;
        member.packed = other.packed;
        member.size = other.size;
        member.crc = other.crc;
        members.add(member);
        return member;
    }

    RawZip count(int value) {
        count = value;
        return this;
    }

    RawZip offset(int value) {
        offset = value;
        return this;
    }

    RawZip disk(int value) {
        disk = value;
        return this;
    }

    byte[] bytes() {
        int start = out.size();
        for (Member member : members) {
            put(out, "42222444", 0x02014B50, 20, 20, member.flags, member.method, 0, member.crc, member.packed);
            put(out, "4222224", member.size, member.name.length, member.extra.length, 0, 0, 0, 0);
            put(out, "4", member.offset);
            out.writeBytes(member.name);
            out.writeBytes(member.extra);
        }
        int entries = count < 0 ? members.size() : count;
        int length = out.size() - start;
        put(out, "42222442", 0x06054B50, disk, 0, entries, entries, length, offset < 0 ? start : offset, 0);
        return out.toByteArray();
    }

    /** The zip with an additional zip64 end record, with the given values. */
    byte[] zip64(long entries, long bytes, long place, long end64) {
        byte[] plain = count(0xFFFF).bytes();
        int at = plain.length - 22;
        ByteArrayOutputStream zip = new ByteArrayOutputStream();
        zip.write(plain, 0, at);
        put(zip, "4822448888", 0x06064B50, 44, 45, 45, 0, 0, entries, entries, bytes, place);
        put(zip, "4484", 0x07064B50, 0, end64 < 0 ? at : end64, 1);
        zip.write(plain, at, 22);
        return zip.toByteArray();
    }

    int directoryStart() {
        return out.size();
    }

    /** Writes each value with so many bytes, little-endian. */
    private static void put(ByteArrayOutputStream out, String widths, long... values) {
        for (int i = 0; i < values.length; i++) {
            for (int n = 0; n < widths.charAt(i) - '0'; n++) {
                out.write((int) (values[i] >>> (8 * n)));
            }
        }
    }
}

package apidrive.parser;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;

import org.apache.pdfbox.Loader;
import org.apache.pdfbox.io.RandomAccessRead;
import org.apache.pdfbox.io.RandomAccessReadView;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.encryption.InvalidPasswordException;

/** In a parser process: opens PDF files without reading all their bytes. */
public final class PdfFiles {
    private PdfFiles() {
    }

    /** Opens a PDF, which the caller must close. Throws {@link UnreadableFile} if it is locked. */
    public static PDDocument open(SeekableByteChannel file) throws IOException {
        try {
            return Loader.loadPDF(new Input(file.position(0)));
        } catch (InvalidPasswordException _) {
            throw new UnreadableFile("This PDF needs a password");
        } catch (NoClassDefFoundError _) {  // only certificates need PDFBox's optional library, Bouncy Castle
            throw new UnreadableFile("This PDF needs a certificate");
        }
    }

    private record Input(SeekableByteChannel file) implements RandomAccessRead {
        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            return file.read(ByteBuffer.wrap(into, offset, length));
        }

        @Override
        public long getPosition() throws IOException {
            return file.position();
        }

        @Override
        public void seek(long position) throws IOException {
            file.position(Math.min(position, file.size()));
        }

        @Override
        public long length() throws IOException {
            return file.size();
        }

        @Override
        public boolean isEOF() throws IOException {
            return file.position() >= file.size();
        }

        @Override
        public RandomAccessReadView createView(long start, long length) {
            return new RandomAccessReadView(this, start, length);
        }

        @Override
        public boolean isClosed() {
            return !file.isOpen();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}

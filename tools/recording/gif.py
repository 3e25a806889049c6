"""Draws the screens one above the other. Rich reads their colours, and Pillow writes the animation."""

from functools import cache
from pathlib import Path

from PIL import Image, ImageDraw, ImageFont
from rich.cells import cell_len
from rich.console import Console
from rich.terminal_theme import MONOKAI
from rich.text import Text
from terminals import COLUMNS, ROWS, Frame

# In pixels. The picture is half as large again as a README shows it, so that it stays sharp on dense displays.
FONT_SIZE, CELL_WIDTH, CELL_HEIGHT, MARGIN = 20, 12, 26, 20
BACKGROUND, DIM, TEXT = "#161b22", "#9198a1", "#e6edf3"
CONSOLE = Console()


def write(frames: list[Frame], file: Path) -> None:
    pictures = [_picture(frame) for frame in frames]
    # With one palette for all frames, each stores only the pixels that have changed.
    width, height = pictures[0].size
    sheet = Image.new("RGB", (width, height * len(pictures)))
    for number, picture in enumerate(pictures):
        sheet.paste(picture, (0, height * number))
    palette = sheet.quantize(63, Image.Quantize.FASTOCTREE)
    first, *others = [picture.quantize(palette=palette, dither=Image.Dither.NONE) for picture in pictures]
    first.save(file, save_all=True, append_images=others, duration=[round(frame.seconds * 1000) for frame in frames], loop=0)


def _picture(frame: Frame) -> Image.Image:
    heights = [rows * CELL_HEIGHT + MARGIN for rows in ROWS.values()]
    picture = Image.new("RGB", (COLUMNS * CELL_WIDTH + 2 * MARGIN, sum(heights)), BACKGROUND)
    top = 0
    for screen, height in zip(frame.screens, heights, strict=True):
        picture.paste(_terminal(screen, picture.width, height), (0, top))
        top += height
    return picture


@cache
def _terminal(screen: str, width: int, height: int) -> Image.Image:
    picture = Image.new("RGB", (width, height), BACKGROUND)
    draw = ImageDraw.Draw(picture)
    draw.rectangle((0, 0, width - 1, height - 1), outline=DIM)
    for row, line in enumerate(Text.from_ansi(screen).split()):
        x, baseline = MARGIN, MARGIN // 2 + row * CELL_HEIGHT + FONT_SIZE
        for offset, character in enumerate(line.plain):
            style = line.get_style_at_offset(CONSOLE, offset)
            colour = DIM if style.dim else TEXT
            if style.color and not style.color.is_default:
                colour = style.color.get_truecolor(MONOKAI).hex
            draw.text((x, baseline), character, colour, _font(cell_len(character), bool(style.bold)), anchor="ls")
            x += cell_len(character) * CELL_WIDTH
    return picture


@cache
def _font(cells: int, bold: bool) -> ImageFont.FreeTypeFont:
    if cells == 2:
        return ImageFont.truetype("NotoSansCJK-Bold.ttc" if bold else "NotoSansCJK-Regular.ttc", FONT_SIZE + 1)
    return ImageFont.truetype("DejaVuSansMono-Bold.ttf" if bold else "DejaVuSansMono.ttf", FONT_SIZE)
